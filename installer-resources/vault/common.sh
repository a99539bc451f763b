# shellcheck shell=bash disable=SC2034
# Written by Futago. To undo: futago remove.
# The vault's layout, and access to the repository. All times are by this machine's clock.

readonly HOUR=3600 DAY=86400 WEEK=604800
readonly KEEP_SECONDS=$((KEEP_DAYS * DAY))
readonly GENERATIONS=$VAULT/generations LISTS=$VAULT/lists INCOMING=$VAULT/incoming
readonly CHECKED=$VAULT/checked ATTEMPT=$VAULT/attempt AGES=$VAULT/ages
now=0 earliest=0

read_clock() {
  printf -v now '%(%s)T' -1
}

# The nodes control the repository's directories. Root would follow their links to anywhere.
as_account() {
  timeout --foreground -s KILL "$HOUR" setpriv --reuid "$ACCOUNT" --regid "$ACCOUNT" --clear-groups "$@"
}

# overwrite FILE TEXT: one write in place, which also works on a full disk. The last line is padding.
overwrite() {
  printf '%-255s\n' "$2"$'\n' 1<>"$1"
}

# Deletes whatever has taken the place of the paths on standard input, or of their directories.
clear_paths() {
  local paths=$WORK/clear
  cat >"$paths" || return
  awk -F / '{ path = $1; for (n = 2; n <= NF; n++) { if (!seen[path]++) print path; path = path "/" $n } }' "$paths" |
    as_account xargs -r -d '\n' rm -f -- 2>/dev/null
  as_account xargs -r -d '\n' chmod -R u+rwX -- <"$paths" 2>/dev/null
  as_account xargs -r -d '\n' rm -rf -- <"$paths"
}
