# shellcheck shell=sh disable=SC2154
# Lists what a node needs in order to serve this database, apart from the data disk. unmet.sh describes the lines.
# Needs server.sh, errors.sh, restart.sh and unmet.sh. Further arguments: the data disk's mount point, the virtual IP.
# shellcheck disable=SC2034 # restart.sh reads the address.
mount=$1 virtual_ip=$2

LOCALE_SETTINGS='lc_messages lc_monetary lc_numeric lc_time'
PRELOAD_SETTINGS='shared_preload_libraries session_preload_libraries local_preload_libraries'
FILE_SETTINGS='hba_file ident_file'
TLS_FILE_SETTINGS='ssl_cert_file ssl_ca_file ssl_crl_file ssl_dh_params_file'
CHECKED_SETTINGS="$CHECKED_SETTINGS $LOCALE_SETTINGS timezone log_timezone ident_file archive_command local_preload_libraries"

# What all databases share. A setting for one role or database is checked like the server's own.
SHARED_QUERY="
  SELECT 'locale', locale, datname::text FROM pg_database, unnest(ARRAY[datcollate::text, datctype::text]) AS locale
  UNION SELECT 'collation', 'icu', '' FROM pg_database d WHERE to_jsonb(d) ->> 'datlocprovider' = 'i'
  UNION SELECT 'setting', split_part(setting, '=', 1), substr(setting, strpos(setting, '=') + 1)
    FROM pg_db_role_setting, unnest(setconfig) AS setting
    WHERE setting ~* '^(timezone|lc_[a-z]+|(session|local)_preload_libraries)='
  UNION SELECT 'setting', 'logical decoding', plugin::text FROM pg_replication_slots WHERE plugin IS NOT NULL
  UNION SELECT 'memory', (pg_size_bytes(coalesce(current_setting('shared_memory_size', true),
    current_setting('shared_buffers'))) / 1048576)::text, current_setting('huge_pages')
  UNION SELECT 'tablespace', pg_tablespace_location(oid), spcname::text FROM pg_tablespace WHERE oid >= 16384"

# What one database uses. Objects below OID 16384 come with the server's own package.
DATABASE_QUERY="
  WITH functions AS (
    SELECT probin, prosrc, proname, (SELECT extname FROM pg_depend JOIN pg_extension e ON e.oid = refobjid
      WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'e') AS extension
    FROM pg_proc p WHERE probin IS NOT NULL AND (oid >= 16384 OR proname = 'plpgsql_call_handler')),
  collations AS (
    SELECT * FROM pg_collation WHERE oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass))
  SELECT 'extension', extname::text, current_database()::text FROM pg_extension
  UNION SELECT 'library', probin, current_database() || ': ' || min(coalesce(extension, proname)::text)
    FROM functions GROUP BY probin
  UNION SELECT 'symbol', probin, prosrc FROM functions
  UNION SELECT 'locale', locale, current_database() || ': ' || collname
    FROM collations, unnest(ARRAY[collcollate::text, collctype::text]) AS locale WHERE collprovider = 'c'
  UNION SELECT 'collation', 'icu', '' FROM collations WHERE collprovider = 'i'
  UNION SELECT 'dictionary', option[2] || '.' || CASE option[1] WHEN 'dictfile' THEN 'dict' WHEN 'afffile' THEN 'affix'
      WHEN 'stopwords' THEN 'stop' WHEN 'synonyms' THEN 'syn' ELSE 'rules' END, current_database() || ': ' || dictname
    FROM pg_ts_dict, regexp_matches(dictinitoption, '(dictfile|afffile|stopwords|synonyms|rules) = ''([^'']*)''', 'g') AS option
    WHERE oid >= 16384"

# The resource agent marks an index as invalid if it cannot rebuild it. So does CREATE INDEX CONCURRENTLY while it runs.
! grep -qs 'is now invalid$' "$data/futago-reindex.log" || DATABASE_QUERY="$DATABASE_QUERY
  UNION SELECT 'invalid', current_database() || ': ' || indexrelid::regclass, '' FROM pg_index JOIN pg_class c ON c.oid = indexrelid
    WHERE relkind = 'i' AND indisready AND NOT indisvalid
      AND NOT EXISTS (SELECT FROM pg_stat_progress_create_index WHERE relid = indrelid AND datname = current_database())"

# Prints the rows of a query with three columns. No name can add a column or a line.
query_items() {
  query "SET lock_timeout = '3s'" "SELECT kind, translate(name, E'|\\n\\r', '???'), translate(purpose, E'|\\n\\r', '???')
    FROM ($1) AS items (kind, name, purpose) WHERE name <> ''"
}

# Prints the path with its links resolved, unless it is on the data disk.
outside_data_disk() {
  case $1 in /*) real=$(realpath -m -- "$1") ;; *) real=$(realpath -m -- "$data/$1") ;; esac
  case $real/ in "$real_mount"/*) return 1 ;; esac
  printf '%s\n' "$real"
}

# Arguments: the kind, a path, what needs it. A link on the system disk counts, and not what it points to here.
require_path() {
  case $2 in "$mount"/* | "$real_mount"/* | [!/]*) on_system_disk=false ;; *) on_system_disk=true ;; esac
  if real=$(outside_data_disk "$2"); then
    ! $on_system_disk || real=$2
    printf '%s|%s|%s\n' "$1" "$real" "$3"
  elif $on_system_disk; then
    printf 'link|%s|%s\n' "$2" "$3"
  fi
}

# Argument: a setting that holds a command.
require_program() {
  look_up "$1"
  case $value in /*) require_path file "${value%% *}" "$1" ;; esac
}

# Arguments: the name of a setting, its value.
require_for_setting() {
  case $1 in
    lc_*) printf 'locale|%s|%s\n' "$2" "$1" ;;
    *[Zz]one) printf 'timezone|%s|%s\n' "$2" "$1" ;;
    *)
      IFS=', "'
      for library in $2; do
        case $1:$library in
          *:) continue ;;
          *:*/*) ;;
          local_preload_libraries:*) library=plugins/$library ;;
        esac
        printf 'library|%s|%s\n' "$library" "$1"
      done
      unset IFS
      ;;
  esac
}

# Arguments: a configuration file, the depth of the nesting.
included_files() (
  [ "$2" -lt 10 ] || exit 0
  sed -n -E "s/^[[:blank:]]*(include|include_dir)[[:blank:]=]+'([^']*)'.*/\\2/Ip" "$1" 2>/dev/null | while read -r name; do
    case $name in /*) ;; *) name=${1%/*}/$name ;; esac
    require_path file "$name" include
    find -H "$name" -maxdepth 1 ! -type d \( -path "$name" -o -name '[!.]*.conf' \) 2>/dev/null | while read -r file; do
      [ "$file" = "$name" ] || require_path file "$file" include_dir
      included_files "$file" $(($2 + 1))
    done
  done
)

setting_items() {
  for setting in $LOCALE_SETTINGS timezone log_timezone $PRELOAD_SETTINGS; do
    look_up "$setting"
    [ -z "$value" ] || require_for_setting "$setting" "$value"
  done
  files=$FILE_SETTINGS
  ! is_on ssl || files="$files $TLS_FILE_SETTINGS"
  for setting in $files; do
    look_up "$setting"
    [ -z "$value" ] || require_path file "$value" "$setting"
  done
  ! is_on archive_mode || require_program archive_command
  if is_on ssl; then
    require_program ssl_passphrase_command
    look_up ssl_key_file
    require_path key "$value" ssl_key_file
  fi
  if is_on logging_collector; then
    look_up log_directory
    require_path directory "$value" log_directory
  fi
  require_path file postgresql.conf config_file
  included_files "$data/postgresql.conf" 0
  require_path unreplicated pg_wal pg_wal
}

# A database that was dropped meanwhile needs nothing.
# shellcheck disable=SC2034 # query reads it.
database_items() {
  names="SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND datname !~ '[[:cntrl:]]'"
  query_items "$SHARED_QUERY"
  databases=$(query "$names") || exit 2
  printf '%s\n' "$databases" | while IFS= read -r name; do
    (database=$name && query_items "$DATABASE_QUERY" 2>/dev/null) ||
      ! query "$names" | grep -qxF -e "$name" || printf 'unchecked|%s|\n' "$name"
  done
}

# Turns the names that PostgreSQL uses into paths and versions.
resolve_items() {
  share=${programs%/bin}/share
  [ -d "$share/extension" ] || share=/usr/share/postgresql/$version
  while IFS='|' read -r kind name purpose; do
    case $kind in
      setting) require_for_setting "$name" "$purpose" | resolve_items ;;
      extension) printf 'extension|%s|%s: %s\n' "$share/extension/$name.control" "$purpose" "$name" ;;
      dictionary) printf 'dictionary|%s|%s\n' "$share/tsearch_data/$name" "$purpose" ;;
      library | symbol)
        name=${name#\$libdir/}
        case $name in /*) ;; *) name=${programs%/bin}/lib/$name ;; esac
        [ -f "$name" ] || name=$name.so
        printf '%s|%s|%s\n' "$kind" "$name" "$purpose"
        ;;
      tablespace) require_path unreplicated "$name" "$purpose" ;;
      collation) printf 'collation|icu|%s\n' "$(collation_version icu)" ;;
      locale)
        case $name in C | POSIX) continue ;; esac
        printf 'locale|%s|%s\n' "$name" "$purpose"
        case $name:$purpose in C.* | *:lc_*) ;; *) printf 'collation|libc|%s\n' "$(collation_version libc)" ;; esac
        ;;
      *) printf '%s|%s|%s\n' "$kind" "$name" "$purpose" ;;
    esac
  done
}

# After a system upgrade has begun, the resource agent rebuilds the indexes for another library; see agent/reindex.sh.
without_watched_collations() {
  if [ -e "$data/futago-collations" ]; then grep -v '^collation|'; else cat; fi
}

# Old databases often have functions whose library or symbol is long gone. What does not work on this node is no
# reason to stay here.
without_broken_items() {
  all=$(sort -u)
  broken=$(printf '%s\n' "$all" | grep -E '^(extension|library|symbol|dictionary)\|' | print_unmet)
  printf '%s\n' "$all" | grep -vxF -e "$broken"
}

# Says what fallback.sh has changed: while a setting is pinned, and else until the owner's next change or for a week.
print_fallback() {
  log=$data/futago-fallback.log
  [ -e "$log" ] || return 0
  pinned=$(grep -sxF -f "$data/futago-running/pinned" "$data/postgresql.auto.conf" 2>/dev/null | cut -d ' ' -f 1 | sort -u | paste -s -d ' ')
  if [ -n "$pinned" ] || { [ -n "$(find "$log" -mtime -7)" ] && [ -z "$(find "$data" -maxdepth 1 -name '*.conf' -newer "$log")" ]; }; then
    printf 'fallback|%s|%s|%s\n' "$(sed '1d; s/$/.futago-failed/' "$log" | paste -s -d ' ')" "${pinned:--}" "$(head -n 1 "$log")"
  fi
}

# Prints the configuration's errors, the requirements, and "end". If the server refuses the login, only the settings
# are covered, and a line "no-login||" says so.
print_requirements() {
  require_postgres
  read -r version <"$data/PG_VERSION" && real_mount=$(realpath -- "$mount") || exit 2
  if ! is_running || ! (query "SELECT 1") >/dev/null 2>&1; then
    port=
    echo 'no-login||'
  fi
  find_errors
  [ -n "$errors" ] || errors=$(restart_errors) || exit 2
  if [ -n "$errors" ]; then
    printf '%s\nend\n' "$errors"
    return
  fi
  items=$(setting_items && { ! is_running || database_items; }) || exit 2
  printf 'program|%s|%s\n' "$programs/postgres" "$version"
  printf 'owner|%s|%s\n' "$(stat -L -c %u "$data")" "$data"
  ! is_running || printf 'port|%s|\n' "$port"
  printf '%s\n' "$items" | resolve_items | without_watched_collations | without_broken_items
  print_fallback
  echo end
}
