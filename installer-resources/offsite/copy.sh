# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# Copies the vault, whose files never change. A node cannot delete from the vault, and so not from the copy either.

readonly COMPARISON_INTERVAL_SECONDS=$((30 * DAY))

# Prints this vault's directory at the destination. Each vault has its own, so a reinstalled witness, or the copy of a
# cluster, never overwrites or expires an earlier one.
series_name() {
  local owner='' name='' wanted
  wanted=$(cat /etc/machine-id)-$(<"$STATE/key-id") || exit
  [ ! -s "$VAULT/series" ] || read -r owner name <"$VAULT/series"
  if [[ $owner != "$wanted" || -z $name ]]; then
    name=$(date -u +%Y%m%dT%H%M%SZ)-$(<"$STATE/key-id")
    echo "$wanted $name" >"$VAULT/series" && sync -d "$VAULT/series" || exit
  fi
  echo "futago-$CLUSTER/$name"
}

# Writes the vault's files to "local", as lines of PATH, BYTES and TIME.
list_vault() {
  [ -d "$VAULT" ] || fail_with other "$VAULT does not exist"
  "$VAULT_PROGRAM" contents 2>"$WORK/errors" | sort >"$WORK/local" || fail_with other "$(tail -n 1 "$WORK/errors")"
  grep -q $'/backup\\.manifest\t' "$WORK/local" || fail_with no-backup
}

list_remote() {
  remote mkdir "$series"
  remote lsf --recursive --files-only --format p "$series" >"$WORK/remote"
}

# Sizes are compared each time. Contents are compared monthly, and after a copy that was interrupted.
upload() {
  local compared=0 comparison=--size-only record=$STATE/compared-${disk_id:-server}
  [ ! -s "$record" ] || read -r compared <"$record"
  if ((now - compared > COMPARISON_INTERVAL_SECONDS || now < compared)); then
    comparison=--checksum compared=$now
  fi
  overwrite "$record" 0 && sync -d "$record" && cut -f 1 "$WORK/local" >"$WORK/paths" || exit
  remote copy "$comparison" --files-from-raw "$WORK/paths" "$VAULT" "$series"
  flush_disk
  overwrite "$record" "$compared"
}

flush_disk() {
  [ "$KIND" != disk ] || sync -f "$base" || fail_with other "the disk does not accept writes"
}

index_name() {
  awk -F '\t' -v now="$now" '$3 > newest && $3 <= now + 60 { newest = $3 } END { print "contents." newest }' "$WORK/local"
}

# The index appears under its name only after all that it lists.
publish_index() {
  local name
  name=$(index_name)
  ! grep -qxF "$name" "$WORK/remote" || [ -s "$WORK/expired" ] || return 0
  cut -f 1,2 "$WORK/local" | gzip >"$WORK/index.gz" || exit
  remote copyto --ignore-times "$WORK/index.gz" "$series/index.new"
  flush_disk
  remote moveto --ignore-times "$series/index.new" "$series/$name"
  flush_disk
  grep '^contents\.' "$WORK/remote" | grep -vxF "$name" >>"$WORK/expired" || :
}

# A file that has left the vault stays until its generation, or its version of a list, is older than the retention.
list_expired() {
  awk -F '\t' -v horizon=$((now - KEEP_DAYS * DAY)) '
    FILENAME == ARGV[1] { is_kept[$1]; next }
    {
      depth = split($1, part, /[.\/]/)
      time = part[1] == "generations" ? part[2] : part[1] == "lists" ? part[depth] : horizon
      if (!($1 in is_kept) && time + 0 < horizon + 0) print
    }' "$WORK/local" "$WORK/remote" >"$WORK/expired"
}

delete_expired() {
  [ -s "$WORK/expired" ] || return 0
  remote delete --files-from-raw "$WORK/expired" "$series"
  remote rmdirs --leave-root "$series"
  flush_disk
}

# Old files normally go only after the new ones have arrived, but a full destination needs their room first.
copy_vault() {
  local error
  list_vault
  connect <"$STATE/password"
  series=$base/$(series_name) || exit
  list_remote
  list_expired || exit
  if ! error=$(upload 2>&1); then
    [ -s "$WORK/expired" ] && [[ $error == *'[full]'* || $error == *SSH_FX_FAILURE* ]] || { echo "$error" >&2 && exit 1; }
    delete_expired
    upload
  fi
  publish_index
  delete_expired
}
