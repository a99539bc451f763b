# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# A temporary max_wal_size, which saves an import most of its checkpoints. Each function takes the data directory.

is_wal_size_raised() {
  [ -f "$1/postgresql.conf" ] && grep -q '# during futago import$' "$1/postgresql.conf"
}

# edit_settings DATA SCRIPT: as postgres. The script is for sed(1).
edit_settings() {
  local file=$1/postgresql.conf
  cp -p "$file" "$file.new" && sed "$2" "$file" >"$file.new" && sync -d "$file.new" && mv "$file.new" "$file" &&
    { pkill -HUP -F "$1/postmaster.pid" -x 'postgres|postmaster' 2>/dev/null || :; }
}

# raise_wal_size DATA MIB: only above Futago's default. Whatever overrides that line also overrides the new one.
raise_wal_size() {
  local current
  current=$(sed -n 's/^max_wal_size = \([0-9]*\)MB # Futago set \1MB$/\1/p' "$1/postgresql.conf")
  [[ $current =~ ^[0-9]+$ && ! -L $1/postgresql.conf ]] && (($2 > current)) || return 0
  edit_settings "$1" "/^max_wal_size = .* # Futago set /a max_wal_size = $2MB # during futago import"
}

restore_wal_size() {
  ! is_wal_size_raised "$1" || edit_settings "$1" '/# during futago import$/d'
}
