# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Files in the data directory that pgBackRest cannot back up, such as a copy that root made of postgresql.conf.
# One of them would fail the whole backup.

# What a restored server cannot do without, relative to the data directory.
readonly SERVER_FILES='^(PG_VERSION|postgresql(\.auto)?\.conf|pg_(hba|ident)\.conf|base|global(/pg_control)?'\
'|pg_(wal|xact|multixact|tblspc|twophase|commit_ts|logical)(/(members|offsets))?(/[0-9A-F]+)?'\
'|(base|global)(/[0-9]+)*(_fsm|_vm|_init|\.[0-9]+|/PG_VERSION|/pg_filenode\.map)*)$'

# Prints the paths, each followed by a null byte. pgBackRest also rejects links into the data directory.
unusable_files() {
  local link directory
  directory=$(realpath "$data")
  find "$directory" -mindepth 1 \( ! -readable -o -type d ! -executable \) -printf '%P\0' -prune 2>/dev/null
  while IFS= read -r -d '' link; do
    [[ $(realpath "$directory/$link") != "$directory"/* ]] || printf '%s\0' "$link"
  done < <(find "$directory" -type l -readable -printf '%P\0' 2>/dev/null)
}

# Sets exclusions to pgBackRest's options for those files.
exclude_unusable_files() {
  local file
  exclusions=()
  while IFS= read -r -d '' file; do
    # The server may have removed it in the meantime.
    [ -e "$data/$file" ] || [ -L "$data/$file" ] || continue
    [[ ! $file =~ $SERVER_FILES ]] || fail_with data-file "$data/$file"
    result file-skipped "$data/$file"
    exclusions+=("--exclude=$file")
  done < <(unusable_files)
}

# fail_backup ERROR: a file of the database is not the repository's fault.
fail_backup() {
  local pattern="unable to (open|list|get info)[a-z/ ]* '([^']*)'[^[]*\[13\]" file space
  if [[ $1 =~ $pattern ]]; then
    file=${BASH_REMATCH[2]}
    for space in "$data" "$data"/pg_tblspc/*; do
      [[ $file != "$space"/* && $file != "$(realpath "$space")"/* ]] || fail_with data-file "$file"
    done
  fi
  fail "$(gist "$1")"
}
