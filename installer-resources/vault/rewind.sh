# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# For the owner, after a break-in. An intruder can plant files and forge lists, which this machine cannot tell from real
# ones. Whatever has arrived after a time therefore leaves the repository and the vault. Nothing is deleted.

# set_aside_repository DIRECTORY: root moves only an entry of its own directory, which no link can redirect.
set_aside_repository() {
  local kind holder=set-aside.$now
  as_account mkdir -p "$holder" || return
  for kind in archive backup; do
    as_account chmod u+rwx "$kind" "$kind/$CLUSTER" 2>/dev/null
    if as_account test -d "$kind/$CLUSTER"; then
      as_account mv -T "$kind/$CLUSTER" "$holder/$kind" || return
    fi
  done
  mv -T "$holder" "$1/repository"
}

# later_than TIME: prints the vault's files, relative to it. A backup counts as a whole.
later_than() {
  local path
  find generations -path "*/backup/$CLUSTER/*/backup.manifest" -newermt "@$1" -printf '%h\n' |
    while IFS= read -r path; do find "$path" -type f; done
  find generations lists -type f -newermt "@$1"
}

# set_aside_later_files DIRECTORY TIME
set_aside_later_files() (
  cd "$VAULT" && later_than "$2" | sort -u >"$WORK/later" &&
    xargs -r -d '\n' cp --link --parents --target-directory="$1" -- <"$WORK/later" &&
    xargs -r -d '\n' rm -- <"$WORK/later" &&
    find generations -mindepth 1 -type d -empty -delete
)

# An earlier run might have gone back too far.
take_back_later_files() {
  local directory
  for directory in "$VAULT".set-aside.*/{generations,lists}; do
    [ ! -d "$directory" ] || { cp --link --recursive --force "$directory" "$VAULT" && rm -r "$directory"; } || return
  done
}

require_lists_at() {
  local path
  if (($1 > now)); then
    echo "$(date -d "@$1") is in the future. Add your time zone, such as +0900. Nothing was changed." >&2
    return 1
  fi
  for path in "${INFO_PATHS[@]}"; do
    if [ -z "$(version_at "$path" "$1")" ]; then
      echo "$LISTS has no version of ${path##*/} from that time. Name a later one. Nothing was changed." >&2
      return 1
    fi
  done
}

rewind() {
  local time aside
  time=$(date -d "$1" +%s) && require_lists_at "$time" || return
  if ! { aside=$(mktemp -d "$VAULT.set-aside.$now.XXX") && take_back_later_files &&
    set_aside_later_files "$aside" "$time" && set_aside_repository "$aside" &&
    compare_files && changes gone | put_back && put_back_lists; }; then
    echo "The rewind is incomplete. If the disk is full, delete files outside ${VAULT%/*}. Then run it again." >&2
    return 1
  fi
  echo "The repository is as it was on $(date -d "@$time"). Everything else is in $aside."
  echo "Delete that directory once you have restored the database, because it keeps expired backups from freeing space."
}
