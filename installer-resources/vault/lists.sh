# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# The files that the nodes rewrite: pgBackRest's two lists, without which it cannot decrypt any backup, cluster.json
# and the time index. Each version is copied to NAME.TIME in the vault. This machine has no key, so it recognizes only a
# file that is not encrypted at all.

readonly INFO_PATHS=("archive/$CLUSTER/archive.info" "backup/$CLUSTER/backup.info")
readonly LIST_PATHS=("backup/$CLUSTER/cluster.json" "backup/$CLUSTER/time-index" "${INFO_PATHS[@]}")
# The list for a year of daily backups has 300 KiB.
readonly MAX_LIST_BYTES=$((8 << 20)) CIPHER_BLOCK_BYTES=16

# version_at PATH [TIME]: prints the file of the last version, or of the last one until that time. After a wrong clock,
# the names only count.
version_at() {
  find "$LISTS" -name "${1##*/}.*[0-9]" ${2:+! -newermt "@$2"} | sort | tail -n 1
}

# read_list PATH: copies the list to the work directory. Like pgBackRest, it falls back on the list's twin.
read_list() {
  local file size copy=$WORK/${1##*/}
  for file in "$1" "$1.copy"; do
    as_account head -c $((MAX_LIST_BYTES + 1)) -- "$file" >"$copy" 2>/dev/null || continue
    size=$(stat -c %s "$copy") || continue
    if ((size % CIPHER_BLOCK_BYTES == 0 && size > CIPHER_BLOCK_BYTES)) && cmp -s -n 8 "$copy" <(echo Salted__); then
      return
    fi
  done
  rm -f "$copy"
  return 1
}

# Prints the lists that have been lost. Over SFTP, pgBackRest deletes a list just before it renames the new version.
read_lists() {
  local path
  for path in "${LIST_PATHS[@]}"; do
    read_list "$path" || [ -z "$(version_at "$path")" ] || { sleep 1 && read_list "$path"; } || echo "$path"
  done
}

# Saves what read_lists has found. The names keep their order if the clock is set back.
save_lists() {
  local path copy last time
  for path in "${LIST_PATHS[@]}"; do
    copy=$WORK/${path##*/} last=$(version_at "$path") time=$now
    [ -e "$copy" ] || continue
    if [ -n "$last" ]; then
      ! cmp -s "$copy" "$last" || continue
      ((time > ${last##*.})) || time=$((${last##*.} + 1))
    fi
    cp "$copy" "$LISTS/new" && sync -d "$LISTS/new" && mv "$LISTS/new" "$LISTS/${path##*/}.$time" || return
  done
}

put_back_lists() {
  local path version
  for path in "${LIST_PATHS[@]}"; do
    version=$(version_at "$path")
    [ -n "$version" ] || continue
    printf '%s\n' "$path" "$path.copy" | clear_paths && as_account mkdir -p "${path%/*}" &&
      as_account tee "$path" "$path.copy" <"$version" >/dev/null || return
  done
}

release_old_lists() {
  local path oldest file
  for path in "${LIST_PATHS[@]}"; do
    oldest=$LISTS/$(awk -v list="${path##*/}." -v seconds="$KEEP_SECONDS" 'index($1, list) == 1 && $2 >= seconds + 0 { print $1 }' \
      "$WORK/ages" | sort | tail -n 1)
    for file in "$LISTS/${path##*/}".*[0-9]; do
      [[ ! $file < $oldest ]] || rm "$file" || return
    done
  done
}
