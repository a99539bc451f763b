# shellcheck shell=sh disable=SC2154
# Prints what PostgreSQL says about its configuration; ServerReport.java describes the lines. It only reads.
# Further arguments: the virtual IP, then NAME=VALUE for each wanted setting. Needs server.sh and errors.sh.
virtual_ip=$1
shift

# The names of the superusers, and of their members, which can become one.
SUPERUSERS="SELECT r.rolname FROM pg_roles r, pg_roles s WHERE s.rolsuper AND pg_has_role(r.oid, s.oid, 'MEMBER')"

# This needs no data directory, so the standby is asked too.
check_wanted() {
  name=${1%%=*}
  if value=$(bare_postgres -c "$1" -C "$name" 2>/dev/null); then
    printf 'wanted|%s|%s\n' "$name" "$value"
  else
    complaint=$(bare_postgres -c "$1" -C "$name" 2>&1 | sed -n 's/^.* \(FATAL\|DETAIL\|HINT\):  //p')
    printf '%s\n' "$complaint" | sed "s/^/rejected|$name|/"
  fi
  if [ "$name" = shared_preload_libraries ] || [ "$name" = session_preload_libraries ]; then
    find_missing_library "${1#*=}"
    [ -z "$missing" ] || echo "rejected|$name|could not access file \"$missing\": No such file or directory"
  fi
}

# Arguments: a file, the name of a block.
print_block() {
  read_from_first_mark "$1"
  number=$((first_mark - 1)) inside=no
  printf '%s\n' "$marked" | while read -r line; do
    number=$((number + 1))
    case $inside:$line in
      no:"# futago $2 begin"*) inside=yes ;;
      yes:"# futago $2 end"*) inside=no ;;
      yes:*) printf 'block|%s|%s|%s\n' "$2" "$number" "$line" ;;
    esac
  done
}

print_configured() {
  for name in $wanted_names; do
    if value=$(configured "$name"); then printf 'configured|%s|%s\n' "$name" "$value"; fi
  done
  find_hba
  printf 'configured|hba_file|%s\n' "$hba"
  look_up listen_addresses
  printf 'configured|listen_addresses|%s\n' "$value"
  listens_on "$value" "$virtual_ip" || echo 'listens|no'
}

# A setting that this session has overridden is shown as the files have it.
print_live() {
  find_our_settings
  # shellcheck disable=SC2086 # One name per word.
  names=$(sql_list listen_addresses archive_mode $wanted_names $our_names)
  query "SELECT 'live', lower(name), context, source, reset_val FROM pg_settings WHERE lower(name) IN ($names)" \
    "SELECT 'shown', lower(name), CASE source WHEN 'client' THEN coalesce((SELECT setting FROM pg_file_settings f
        WHERE lower(f.name) = lower(s.name) ORDER BY seqno DESC LIMIT 1), boot_val) ELSE current_setting(name) END
      FROM pg_settings s WHERE lower(name) IN ($names)" \
    "SELECT 'origin', lower(name), sourceline, sourcefile FROM pg_file_settings
      WHERE lower(name) IN ($names) AND sourcefile IS NOT NULL ORDER BY seqno" \
    "$pending_query" \
    "SELECT 'superuser', regexp_replace(rolname, '[[:cntrl:]]', ' ', 'g') FROM pg_roles
      WHERE rolcanlogin AND rolname <> 'postgres' AND rolname IN ($SUPERUSERS) ORDER BY rolname" \
    "SELECT 'rule', line_number, type, address, netmask, auth_method, 'all' = ANY (database),
      'all' = ANY (user_name), user_name = '{postgres}', 'postgres' = ANY (user_name),
      EXISTS (SELECT FROM unnest(user_name) AS name WHERE name ~ '^[+/]' OR name IN ($SUPERUSERS)),
      to_jsonb(r) ->> 'file_name'
      FROM pg_hba_file_rules r WHERE type LIKE 'host%'"
}

print_certificate() {
  [ -s "$data/server.crt" ] || return 0
  text=$(openssl x509 -in "$data/server.crt" -noout -subject -issuer -enddate -ext subjectAltName 2>/dev/null)
  case $?:$text in
    [01]:subject=*) ;;
    1:) return 0 ;;
    *) exit 2 ;;
  esac
  printf '%s\n' "$text" | while read -r line; do printf 'certificate|%s\n' "$line"; done
}

print_server() {
  if is_running; then echo 'state|running'; else echo 'state|stopped'; fi
  [ ! -e "$data/postgresql.conf.futago-previous" ] || echo 'change|unconfirmed'
  [ ! -e "$data/futago-rollback.log" ] || echo 'change|rolled-back'
  [ ! -e "$data/pg_hba.conf.futago-previous" ] || echo 'rules|unconfirmed'
  find_errors
  [ -z "$errors" ] || { printf '%s\n' "$errors" && return; }
  print_block "$data/postgresql.conf" settings
  print_block "$data/pg_hba.conf" clients
  print_configured
  ! is_running || print_live
  print_certificate
}

require_postgres
wanted_names=
for setting; do
  check_wanted "$setting"
  wanted_names="$wanted_names ${setting%%=*}"
done
[ ! -s "$data/PG_VERSION" ] || [ ! -s "$data/global/pg_control" ] || print_server
echo end
