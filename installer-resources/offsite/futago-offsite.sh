#!/bin/bash
# Written by Futago. To undo: futago remove.
# Copies a cluster's protected backups out of the building. Only root on the witness has the login for that.
#   futago-offsite.sh watch               the service
#   futago-offsite.sh copy                copies now
#   futago-offsite.sh login KEY           tests the password on standard input, and then stores it
#   futago-offsite.sh drill               copies, and downloads the last backup for a test restore
#   futago-offsite.sh end-drill           deletes that download
# shellcheck source-path=SCRIPTDIR
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin

readonly PARTS=${BASH_SOURCE[0]%/*} DAY=86400 INTERVAL_SECONDS=900
. "$PARTS/settings.sh"
. "$PARTS/location.sh"
. "$PARTS/remote.sh"
. "$PARTS/status.sh"
. "$PARTS/copy.sh"
. "$PARTS/drill.sh"
KNOWN_HOSTS=$STATE/known_hosts

is_logged_in() {
  [ "$(cat "$STATE/destination" 2>/dev/null)" = "$DESTINATION" ]
}

# A wrong password never replaces one that works.
do_login() {
  local password trial
  IFS= read -r password
  mkdir -p "$STATE" || exit
  is_logged_in || KNOWN_HOSTS=$WORK/known_hosts
  rm -f "$WORK/known_hosts"
  connect <<<"$password"
  trial=$base/futago-$CLUSTER/trial
  echo futago >"$WORK/trial" || exit
  # S3 explains a refusal only in its answer to a listing.
  remote lsf "$base" --max-depth 1 >/dev/null
  remote copyto --ignore-times "$WORK/trial" "$trial"
  remote deletefile "$trial"
  [ ! -e "$WORK/known_hosts" ] || cp "$WORK/known_hosts" "$STATE" || exit
  printf '%s\n' "$password" >"$STATE/password.new" && echo "$1" >"$STATE/key-id" && sync &&
    mv "$STATE/password.new" "$STATE/password" || exit
  if ! is_logged_in; then
    rm -f "$STATE"/{copied,disk,compared-*} && echo "$DESTINATION" >"$STATE/destination" || exit
  fi
  sync && publish_status
}

# recording_outcome COMMAND...
recording_outcome() {
  local error
  if error=$("$@" 2>&1); then
    publish_status
    return
  fi
  echo "$error" >&2
  publish_status "$(tail -n 1 <<<"${error##*futago-offsite: }")"
  return 1
}

# The stored password must not go to another destination than its own.
copy_now() {
  is_logged_in || fail_with other "the new destination has not passed its test"
  copy_vault && record_copy
}

do_copy() {
  remove_abandoned_drill
  recording_outcome copy_now
}

do_drill() {
  copy_now && publish_status && download_for_drill
}

do_end-drill() {
  remove_drill
}

watch() {
  while :; do
    "$0" copy
    sleep "$INTERVAL_SECONDS"
  done
}

case ${1:-} in
  watch) watch ;;
  copy | login | drill | end-drill) mkdir -p "$WORK" && exec flock "$WORK/lock" unshare --mount "$0" locked "$@" ;;
  locked) now=$(date +%s) && "do_$2" "${@:3}" ;;
  *)
    echo "Usage: $0 watch | copy | login KEY | drill | end-drill" >&2
    exit 2
    ;;
esac
