# shellcheck shell=bash
# Loads a dump file into a scratch server, from which it is imported like any other source. A dump can run programs, so
# the server and psql run in the sandbox of sandbox.sh, with their own process IDs as well.

readonly LOADER=futago_loader UNNAMED=futago_unnamed
# A compressed dump and its loaded copy take about this many times the size of the file.
readonly EXPANSION=8

is_scratch_running() {
  is_job_running "$sandbox_job"
}

do_discard() {
  is_running || delete_scratch "$scratch"
}

# make_room BYTES: as root.
do_make_room() {
  prepare_scratch "$mount"
  "${AS_POSTGRES[@]}" bash "$self" create_scratch "$1"
}

do_create_scratch() {
  local directory
  ! is_running || fail_with busy
  delete_local_files
  (($(room_bytes "$work") > EXPANSION * $1)) || await_growth "$mount" $((EXPANSION * $1))
  { directory=$(create_scratch "$scratch" "$mount" $((EXPANSION * $1))) && mkdir "$directory/input"; } || fail_with disk-full "$work"
  (($(room_bytes "$directory") > $1)) || fail_with disk-full "$directory"
}

# receive NAME BYTES: stores standard input.
do_receive() {
  local file=$scratch/input/$1 copying
  (cd "$scratch" && exec cat >"$file") <&0 &
  copying=$!
  while kill -0 "$copying" 2>/dev/null && (($2 > 1 << 24)) && sleep 1; do
    ! is_at_floor "$scratch" || { kill "$copying"; fail_with disk-full "$(realpath "$scratch")"; }
    echo "progress:$((100 * $(stat -c %s "$file") / $2))"
  done
  { wait "$copying" && [ "$(stat -c %s "$file")" = "$2" ]; } || fail_with upload "$1"
}

# Runs as root, which must not follow a link of postgres's.
do_sandbox() {
  [ ! -L "$scratch" ] || scratch=$mount/futago-scratch/${scratch##*/}
  run_in_sandbox "$scratch" '--pid --fork' bash "$self" sandboxed "$scratch"
}

# sandboxed DIRECTORY: process 1 of the sandbox. It runs until it is killed, and everything in it then ends.
do_sandboxed() {
  read_job
  scratch=$1
  cd "$scratch" || exit
  { load_file >outcome 2>&1 && echo "$id" >loaded; } || touch failed
  while sleep 3600; do :; done
}

work_stage() {
  until [ -s "$scratch/loaded" ]; do
    [ ! -e "$scratch/failed" ] || abort file '' "$(summary_of "$scratch/outcome" 50)"
    if ! is_scratch_running; then
      [[ ! -e $scratch/outcome && -d $scratch ]] || abort no-database
      abort sandbox '' "$(summary_of "$sandbox_job/log")"
    fi
    pause 1
  done
}

watch_stage() {
  ! is_at_floor "$scratch" || result failed disk-full "$(realpath "$scratch")"
}

end_stage() {
  if [ -e "$status/worked" ]; then
    touch "$status/succeeded"
  # After the resource agent has killed the server, the data disk is about to be unmounted.
  elif is_scratch_running; then
    delete_scratch "$scratch"
  fi
}

# The locales that the node lacks are generated here, so that a check changes nothing.
generate_locales() {
  local recipe name definition charmap
  for recipe in "${locales[@]}"; do
    IFS=: read -r name definition charmap <<<"$recipe"
    [ -n "$(env LC_ALL="$name" locale 2>&1 >/dev/null)" ] || [ -n "${LOCPATH:-}" ] || continue
    export LOCPATH=$scratch/locales
    mkdir -p "$LOCPATH" && localedef --no-archive -c -i "$definition" -f "$charmap" "$LOCPATH/$name" || [ $? = 1 ] || return
  done
}

# start_scratch_server PORT: in the directory "data". Nothing in it has to survive a crash.
start_scratch_server() {
  start_private_server "${PATH%%:*}" data "$version" "$scratch" "$1" fsync=off full_page_writes=off wal_level=minimal \
    max_wal_senders=0 max_wal_size=128MB max_locks_per_transaction=1024 log_min_messages=fatal log_min_error_statement=panic
}

# Starts an empty server with the roles of the file "roles".
start_empty_server() {
  [ ! -e data/postmaster.pid ] || pg_ctl stop -s -m immediate -D data || return
  rm -rf data && cp -a empty data || return
  start_scratch_server 5432 || return
  PGUSER=postgres sql "CREATE ROLE $LOADER SUPERUSER LOGIN; ALTER DATABASE template0 ALLOW_CONNECTIONS true" -d template1 || return
  # A dump says only how the schema "public" differs from the default of its own version.
  ((source_version >= 150000)) || sql 'ALTER SCHEMA public OWNER TO postgres; GRANT ALL ON SCHEMA public TO PUBLIC' -d template0 || return
  ! $creates_postgres || sql 'DROP DATABASE postgres' -d template1 || return
  sql "ALTER DATABASE template0 ALLOW_CONNECTIONS false; CREATE DATABASE $UNNAMED TEMPLATE template0;
    CREATE TEMPORARY TABLE missing (name text);
    \\copy missing FROM roles (FORMAT csv, DELIMITER E'\\t', QUOTE E'\\b')
    SELECT DISTINCT format('CREATE ROLE %I LOGIN', name) FROM missing \\gexec" -d template1
}

# print_sql schema|all
print_sql() {
  local options=(--create --no-tablespaces --file=-) without_rows=''
  [ "$1" = all ] || options+=(--schema-only) without_rows='/^COPY .* FROM stdin;$/,/^\\\.$/d;'
  case $format in
    directory) pg_restore "${options[@]}" input ;;
    custom | tar) gzip -dcf input/dump | { pg_restore "${options[@]}" "--format=$format" && cat >/dev/null; } ;;
    utf-16) gzip -dcf input/dump | iconv -f "$transcoding" -t UTF-8 ;;
    plain) gzip -dcf input/dump ;;
  esac | sed -e "$rewriting" | if [ -n "$without_rows" ]; then sed -e "$without_rows"; else cat; fi
}

# run_file schema|all: fails at the first real error. The roles that do not exist are appended to "roles".
run_file() {
  local statuses
  start_empty_server || exit
  print_sql "$1" 2>reader-errors | psql -Xqw --echo-errors --file=- -d "$UNNAMED" 2>&1 >/dev/null |
    SKIPPED=$skipped_objects awk -v drops_oids="$drops_oids" -v goes_on="$([ "$1" = all ] || echo yes)" \
      "$STATEMENTS_AWK $ERRORS_AWK" >errors
  statuses=${PIPESTATUS[*]}
  [ "$statuses" = '0 0 0' ]
}

# The pass with the rows has ended at its first error. One without them finds the others.
print_file_errors() {
  cat reader-errors errors >first-errors
  run_file schema
  awk '!seen[$0]++' first-errors errors
}

# A dump of one database does not create its roles. A pass without the rows finds nearly all of them.
load_file() {
  local known
  export PGHOST=$scratch PGUSER=$LOADER PGOPTIONS='-c default_transaction_read_only=off -c statement_timeout=0 -c lc_messages=C'
  # Old versions of pg_dump create the event triggers before other objects.
  ! $is_pg_dump || PGOPTIONS+=' -c session_replication_role=replica'
  generate_locales && initdb -N -A trust -U postgres -E "$encoding" "--locale=$locale" --lc-messages=C \
    ${icu_locale:+--locale-provider=icu "--icu-locale=$icu_locale"} empty >/dev/null || return
  : >roles
  run_file schema
  while :; do
    known=$(sort -u roles)
    run_file all && [ "$known" = "$(sort -u roles)" ] && break
    [ "$known" != "$(sort -u roles)" ] || { print_file_errors; return 1; }
  done
  rm -rf input empty
  # The file can leave the owners out, and then the loader owns everything.
  sql "SELECT format(E'\\\\connect %I\\n\\\\i owners.sql', datname) FROM pg_database
    WHERE datallowconn AND datname !~ '[[:cntrl:]]' \\g all-owners.sql" -d "$UNNAMED" &&
    printf '%s\n' "$OWNERS_SQL" >owners.sql &&
    sql '\i all-owners.sql' -d "$UNNAMED" -v "owner=${default_owner:-postgres}" >/dev/null
}
