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

# Writes the vault's files to "local", as lines of PATH, BYTES and TIME. Of names that differ only in case, the oldest
# counts: at some destinations, a node could otherwise overwrite a file by adding its twin.
list_vault() {
  [ -d "$VAULT" ] || fail_with other "$VAULT does not exist"
  "$VAULT_PROGRAM" contents 2>"$WORK/errors" | sort -t $'\t' -k 3,3n |
    awk -F '\t' '!seen[tolower($1)]++' >"$WORK/local" || fail_with other "$(tail -n 1 "$WORK/errors")"
  grep -q $'/backup\\.manifest\t' "$WORK/local" || fail_with no-backup
}

list_remote() {
  remote mkdir "$series"
  remote lsf --recursive --files-only --format p "$series" >"$WORK/remote"
}

# Sizes are compared each time. Contents are compared monthly, and after a copy that was interrupted. A file that
# differs is set aside, because the witness's own might be the damaged one.
upload() {
  local compared=0 comparison=(--size-only) record=$STATE/compared-${disk_id:-server} error
  [ ! -s "$record" ] || read -r compared <"$record"
  if ((now - compared > COMPARISON_INTERVAL_SECONDS || now < compared)); then
    comparison=(--checksum --backup-dir "$series/replaced/$now") compared=$now
  fi
  overwrite "$record" 0 && sync -d "$record" && cut -f 1 "$WORK/local" >"$WORK/paths" || exit
  error=$(remote copy "${comparison[@]}" --files-from-raw "$WORK/paths" "$VAULT" "$series" 2>&1)
  if [[ -z $error || $error == *'[full]'* ]]; then
    flush_disk
    overwrite "$record" "$compared"
  fi
  [ -z "$error" ] || { echo "$error" >&2 && exit 1; }
}

flush_disk() {
  [ "$KIND" != disk ] || sync -f "$WORK/disk" || fail_with other "the disk does not accept writes"
}

index_name() {
  local newest
  newest=$(awk -F '\t' -v now="$now" '$3 <= now + 60 { newest = $3 } END { print newest }' "$WORK/local")
  [ -n "$newest" ] || fail_with other "the clock is behind the backups"
  echo "contents.$newest"
}

# The index appears under its name only after all that it lists.
publish_index() {
  local name
  name=$(index_name) || exit
  ! grep -qxF "$name" "$WORK/remote" || [ -s "$WORK/expired" ] || return 0
  cut -f 1,2 "$WORK/local" | gzip >"$WORK/index.gz" || exit
  remote copyto --ignore-times "$WORK/index.gz" "$series/index.new"
  flush_disk
  remote moveto --ignore-times "$series/index.new" "$series/$name"
  flush_disk
  grep '^contents\.' "$WORK/remote" | grep -vxF "$name" >>"$WORK/expired" || :
}

# A file that has left the vault stays until its generation, or its version of a list, is older than the retention.
# A time in the future says nothing about its age.
list_expired() {
  awk -F '\t' -v horizon=$((now - KEEP_DAYS * DAY)) -v future=$((now + DAY)) '
    FILENAME == ARGV[1] { is_kept[$1]; next }
    {
      depth = split($1, part, /[.\/]/)
      time = part[1] ~ /^(generations|replaced)$/ ? part[2] : part[1] == "lists" ? part[depth] : horizon
      if (!($1 in is_kept) && (time + 0 < horizon + 0 || time + 0 > future + 0)) print
    }' "$WORK/local" "$WORK/remote" >"$WORK/expired"
}

# Reads an index. The last full backup also needs WAL of the generation before its own.
select_last_backup() {
  awk -F '[/\t]' '
    { line[NR] = $0; generation[NR] = $2 + 0; kind[NR] = $1 == "lists" ? "list" : $3 }
    $1 == "generations" { generations[$2 + 0] }
    END {
      for (each in generations) if (each + 0 > last) last = each + 0
      for (each in generations) if (each + 0 < last && each + 0 > previous) previous = each + 0
      for (n = 1; n <= NR; n++) {
        if (kind[n] == "list" || generation[n] == last || line[n] ~ /\.history\t/ ||
          (kind[n] == "archive" && generation[n] == previous + 0)) print line[n]
      }
    }'
}

# delete_listed FILE
delete_listed() {
  [ -s "$1" ] || return 0
  remote delete --files-from-raw "$1" "$series"
  remote rmdirs --leave-root "$series"
  flush_disk
}

# Prints the expired files that the last backup of the published index does not need.
list_dispensable() {
  local published
  published=$(sed -n 's/^contents\.//p' "$WORK/remote" | sort -n | tail -n 1)
  awk -F / -v published="${published:-0}" '$1 != "generations" || $2 <= published + 0 { print $0 "\t" }' "$WORK/remote" |
    select_last_backup | cut -f 1 | sort | comm -13 - <(sort "$WORK/expired")
}

# Old files normally go only after the new ones have arrived, but a full destination needs their room first.
copy_vault() {
  local error
  list_vault
  index_name >/dev/null
  connect <"$STATE/password"
  series=$base/$(series_name) || exit
  list_remote
  list_expired || exit
  if ! error=$(upload 2>&1); then
    list_dispensable >"$WORK/dispensable"
    [[ -s $WORK/dispensable && $error == *'[full]'* ]] || { echo "$error" >&2 && exit 1; }
    delete_listed "$WORK/dispensable"
    upload
  fi
  publish_index
  delete_listed "$WORK/expired"
}
