#!/bin/bash
# Written by Futago. To undo: futago remove.
# Protects a cluster's backups on the witness from its nodes. Each finished file gets a second name in the vault, and
# then belongs to root. A node can still delete the first name, which this program puts back.
#   futago-vault.sh watch         the service
#   futago-vault.sh check         one pass of the service, which creates the vault if necessary
#   futago-vault.sh rewind TIME   makes the repository what it was at that time, and sets all else aside
#   futago-vault.sh contents      lists the vault's files after a pass, with their sizes and times
#   futago-vault.sh adopt DIR     fills an empty repository from the downloaded files of another vault
#   futago-vault.sh retire        gives the vault up after a last pass. The backups stay.
# shellcheck source-path=SCRIPTDIR
set -u -o pipefail
shopt -s nullglob
umask 022
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin

readonly PARTS=${BASH_SOURCE[0]%/*}
. "$PARTS/settings.sh"
# shellcheck source=../library/ages.sh
. "$PARTS/ages.sh"
. "$PARTS/common.sh"
. "$PARTS/generations.sh"
. "$PARTS/files.sh"
. "$PARTS/lists.sh"
. "$PARTS/status.sh"
. "$PARTS/rewind.sh"

readonly POLL_SECONDS=3 POLLS_PER_PASS=20
# File times are coarser than the clock.
readonly STAMP_MARGIN_SECONDS=2

# exclusively COMMAND...: runs it in the repository. A subshell does not keep the disk from being unmounted.
exclusively() (
  mkdir -p "$WORK" && exec 9>"$WORK/lock" && flock 9 && cd "$REPOSITORY" || exit
  read_clock
  "$@"
)

# The sticky bit lets the account create its own directories, but not rename the vault.
secure_directories() {
  [ ! -L "${VAULT%/*}" ] || rm "${VAULT%/*}" || return
  install -d -o root -g "$ACCOUNT" -m 1770 . &&
    install -d -o root -g root -m 0755 "${VAULT%/*}" "$VAULT" "$GENERATIONS" "$LISTS" || return
  [ -s "$ATTEMPT" ] || overwrite "$ATTEMPT" 0
}

undo_attempt() {
  local status=0
  echo "Protected files of $CLUSTER were deleted or changed, and are being put back. The first one is: $1" >&2
  overwrite "$ATTEMPT" "$now"
  changes twin | cut -f 2 | clear_paths || status=1
  changes gone | put_back || status=1
  put_back_lists && return "$status"
}

# The lists are read first, because pgBackRest changes them only after it has begun to delete a backup. No failure keeps
# the other parts from running: the release is what makes room on a full disk.
protect() {
  local damaged status=0
  secure_directories && damaged=$(read_lists) && compare_files && update_ages || return
  [ -n "$damaged" ] || damaged=$(changes twin | cut -f 2)
  [ -n "$damaged" ] || damaged=$(alarming_changes | first_loss)
  if [ -n "$damaged" ]; then
    undo_attempt "${damaged%%$'\n'*}" || status=1
  else
    guarded_changes | put_back && save_lists || status=1
  fi
  seal_new_files || status=1
  update_ages && release_old_files && release_old_lists && return "$status"
}

# An attempt is published even if the pass then fails.
check() {
  local status=0
  protect && touch -d "@$((now - STAMP_MARGIN_SECONDS))" "$CHECKED" || status=1
  publish_status && return "$status"
}

has_changed() {
  local changed
  changed=$(find "$REPOSITORY"/{archive,backup}/"$CLUSTER" \( -type d -o -name '*.info*' \) -cnewer "$CHECKED" -print -quit 2>&1)
  [ -n "$changed" ]
}

# Without the vault, the backup disk is not mounted.
watch() {
  local poll
  for ((poll = 0; ; poll++)); do
    if [ -d "$VAULT" ] && { ((poll % POLLS_PER_PASS == 0)) || has_changed; }; then
      exclusively check
    fi
    sleep "$POLL_SECONDS"
  done
}

# The old lists stay, under a name that a later cluster does not use.
retire() {
  protect && rm -rf "$GENERATIONS" && mv "$VAULT" "$VAULT.removed.$now"
}

contents() {
  check >&2 && cd "$VAULT" && find generations lists -type f ! -path lists/new -printf '%p\t%s\t%Ts\n'
}

# The lists come last, because the repository counts as empty without them.
adopt() {
  secure_directories && cp --link --recursive --force "$1/generations" "$VAULT" && compare_files && seal_new_files &&
    changes gone | put_back && cp --link --recursive --force "$1/lists" "$VAULT" && secure_directories &&
    put_back_lists && sync -f . && overwrite "$ATTEMPT" 0 && rm -f "$AGES" && check
}

case ${1:-} in
  watch) watch ;;
  check) exclusively check ;;
  contents) exclusively contents ;;
  adopt) exclusively adopt "${2:?name the directory}" ;;
  rewind) exclusively rewind "${2:?name the time, such as \"2027-01-31 14:00\"}" ;;
  retire) [ ! -d "$VAULT" ] || exclusively retire ;;
  *)
    echo "Usage: $0 watch | check | rewind TIME | contents | adopt DIRECTORY | retire" >&2
    exit 2
    ;;
esac
