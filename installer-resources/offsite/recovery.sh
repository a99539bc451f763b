# shellcheck shell=bash disable=SC2154
# Reads the backups of a lost cluster, on a machine on which Futago has installed only rclone. It changes nothing at
# the destination. Futago sends it with location.sh and remote.sh. Standard input has the password.
#   configurations KEY                             prints the encrypted cluster.json of each cluster, in Base64
#   fetch KEY CLUSTER VAULT PROGRAM TIME           fills an empty vault, and with it the repository
#   refetch KEY CLUSTER VAULT PROGRAM TIME         does the same, unless there is no copy with that key
set -u -o pipefail
umask 077
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
readonly WORK=/run/futago-recovery
# shellcheck disable=SC2034 # remote.sh reads it.
readonly KNOWN_HOSTS=$WORK/known_hosts

# choose_index KEY CLUSTER TIME: prints the index of the oldest copy that reaches that time, or else of the newest.
choose_index() {
  remote lsf --recursive --files-only --max-depth 3 --include "/futago-$2/*/contents.*" "$base" >"$WORK/indexes"
  grep -E -- "-$1/contents\\.[0-9]+\$" "$WORK/indexes" | sort -t . -k 2,2n |
    awk -F . -v time="$3" '!found { chosen = $0; found = $2 >= time + 0 } END { print chosen }' || :
}

# A node could have replaced the newest versions with junk, so earlier ones follow.
do_configurations() {
  local index file from
  connect
  index=$(choose_index "$1" '*' 99999999999) || exit
  if [ -n "$index" ]; then
    echo "copy ${index##*.}"
    from=$base/${index%/*}
    read_index "$base/$index" | cut -f 1 | grep '^lists/cluster\.json\.' | sort -r | sed 400q >"$WORK/paths"
  else
    [ ! -s "$WORK/indexes" ] || echo other-key
    from=$base
    remote lsf --recursive --files-only --max-depth 3 --include '/backup/*/cluster.json' "$base" >"$WORK/paths"
  fi
  [ -s "$WORK/paths" ] || return 0
  remote copy --no-traverse --files-from-raw "$WORK/paths" "$from" "$WORK/files"
  while IFS= read -r file; do
    [ -z "$(find "$WORK/files/$file" -size -64k 2>/dev/null)" ] || echo "file $(base64 -w 0 "$WORK/files/$file")"
  done <"$WORK/paths"
}

# An interrupted download continues where it stopped.
do_fetch() {
  local index contents missing fetched=$3.fetched
  [ ! -e "${3%/*/*}/backup/$2/backup.info" ] || { rm -rf "$fetched"; return; }
  # The directory also shows that the repository is empty only because this has not finished.
  "$4" check && mkdir -p "$fetched" || exit
  connect
  index=$(choose_index "$1" "$2" "$5") || exit
  [ -n "$index" ] || { [ -s "$WORK/indexes" ] && fail_with wrong-key; } || fail_with no-copy "$2"
  contents=$(read_index "$base/$index") || exit
  if [ "$(cat "$fetched/index" 2>/dev/null)" != "$index" ]; then
    rm -rf "$fetched/files" && echo "$index" >"$fetched/index" || exit
  fi
  missing=$(download "$base/${index%/*}" "$fetched/files" <<<"$contents") || exit
  ((missing == 0)) || printf 'result: missing\t%s\n' "$missing"
  "$4" adopt "$fetched/files" && rm -rf "$fetched" && printf 'result: fetched\t%s\n' "${index##*.}"
}

# A repository that starts over can never take the earlier backups in, so every other failure stops the run.
do_refetch() {
  local error
  { error=$(do_fetch "$@" 2>&1 >&3); } 3>&1 && return
  [[ $error =~ \[(no-copy|wrong-key)] ]] || { echo "$error" >&2; return 1; }
  rm -rf "$3.fetched"
  printf 'result: not-fetched\t%s\n' "$(tail -n 1 <<<"${error##*futago-offsite: }")"
}

# The directory is a mount of its own in this namespace, so nothing of it is left behind.
mkdir -p "$WORK" && mount -t tmpfs -o mode=700 futago "$WORK" && "do_$1" "${@:2}"
