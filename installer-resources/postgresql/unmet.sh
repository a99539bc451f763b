# shellcheck shell=sh disable=SC2154
# Checks this node against the requirements of a database. It runs as postgres, needs no data directory, and changes
# nothing. $programs is the directory of PostgreSQL's programs. A requirement is a line KIND|NAME|VALUE:
#   program|PATH|VERSION      the server of that major version runs
#   owner|UID|DIRECTORY       postgres has that user ID
#   memory|MIB|HUGE_PAGES     the node has that much shared memory; needs memory.sh
#   port|NUMBER|              no other program listens on it
#   extension|PATH|PURPOSE    an extension's control file exists; likewise file and dictionary
#   key|PATH|PURPOSE          a private key exists, with a mode that PostgreSQL accepts
#   link|PATH|PURPOSE         the path leads through a symbolic link, whose target is on the data disk
#   directory|PATH|PURPOSE    postgres can write to that directory, or create it
#   unreplicated|PATH|PURPOSE data is outside the data disk, which no other node can have
#   library|PATH|PURPOSE      the library loads, with everything that it refers to
#   symbol|PATH|FUNCTION      the library has that function
#   locale|NAME|PURPOSE       the locale is installed
#   timezone|NAME|PURPOSE     the server knows that time zone
#   collation|PROVIDER|VERSION  libc or icu has that version, so that text sorts in the same order

collation_version() {
  case $1 in
    libc) getconf GNU_LIBC_VERSION | sed 's/.* //' ;;
    icu) ldd "$programs/postgres" | sed -n 's/.*libicuuc\.so\.\([0-9]*\) .*/\1/p' ;;
  esac
}

# The dynamic linker resolves the library's references against the server, as it does when a session loads it.
library_loads() {
  [ -f "$1" ] && loaded=$(LD_PRELOAD=$1 LD_BIND_NOW=1 "$programs/postgres" --version 2>&1) &&
    case $loaded in 'postgres (PostgreSQL) '*) ;; *) false ;; esac
}

# Every function that SQL can call has a companion whose name begins with pg_finfo_.
listed_library=
has_symbol() {
  if [ "$1" != "$listed_library" ]; then
    listed_library=$1
    symbols=" $(grep -ao 'pg_finfo_[A-Za-z0-9_]*' -- "$1" 2>/dev/null | tr '\n' ' ')"
  fi
  case $symbols in *" pg_finfo_$2 "*) ;; *) false ;; esac
}

can_write_to() {
  if [ -e "$1" ]; then [ -d "$1" ] && [ -w "$1" ]; else [ -w "${1%/*}/" ]; fi
}

is_met() {
  case $1 in
    program) case $("$2" --version 2>/dev/null) in "postgres (PostgreSQL) $3"[!0-9]*) ;; *) false ;; esac ;;
    owner) [ "$(id -u postgres)" = "$2" ] ;;
    memory) [ "$(shared_memory_limit "$3")" -ge "$2" ] ;;
    port) [ -z "$(ss -Hltn "sport = :$2")" ] ;;
    extension | file | dictionary) [ -r "$2" ] ;;
    key) [ -r "$2" ] && case $(stat -L -c '%U %a' "$2") in *' '[4-7]00 | 'root '[4-7]40) ;; *) false ;; esac ;;
    link) [ "$(realpath -m -- "$2")" != "$(realpath -ms -- "$2")" ] ;;
    directory) can_write_to "$2" ;;
    unreplicated) false ;;
    library) library_loads "$2" ;;
    symbol) has_symbol "$2" "$3" ;;
    # locale(1) only warns about an unknown locale.
    locale) [ -z "$(env LC_ALL="$2" locale 2>&1 >/dev/null)" ] ;;
    timezone) "$programs/postgres" -D / --config-file=/dev/null -c "timezone=$2" -C timezone >/dev/null 2>&1 ;;
    collation) [ "$(collation_version "$2")" = "$3" ] ;;
  esac
}

# Reads requirements, and prints those that are not met.
print_unmet() {
  while IFS='|' read -r kind name value; do
    is_met "$kind" "$name" "$value" </dev/null || printf '%s|%s|%s\n' "$kind" "$name" "$value"
  done
}

# Like print_unmet, but with one line for each missing thing, followed by "end".
report_unmet() {
  print_unmet | awk -F '|' '!seen[$2]++'
  echo end
}
