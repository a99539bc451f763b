# shellcheck shell=sh disable=SC2154
# Finds what would prevent PostgreSQL from starting. Each error is a line: error|FILE|LINE|MESSAGE. Needs server.sh.

CHECKED_SETTINGS='shared_preload_libraries session_preload_libraries dynamic_library_path wal_level max_wal_senders
  archive_mode max_connections superuser_reserved_connections hba_file listen_addresses ssl ssl_cert_file ssl_key_file
  ssl_ca_file ssl_crl_file ssl_ciphers ssl_passphrase_command ssl_min_protocol_version ssl_max_protocol_version
  ssl_dh_params_file ssl_ecdh_curve logging_collector log_directory'

# Reads what the files say about those settings. A running server tells all of it at once, which is much faster.
read_values() {
  if is_running; then
    # shellcheck disable=SC2086 # One name per word.
    values=$(query "SELECT 'value', lower(name), CASE vartype WHEN 'string' THEN value ELSE lower(value) END FROM (
      SELECT name, vartype, coalesce((SELECT setting FROM pg_file_settings f WHERE lower(f.name) = lower(s.name)
        ORDER BY seqno DESC LIMIT 1), boot_val) AS value
      FROM pg_settings s WHERE lower(name) IN ($(sql_list $CHECKED_SETTINGS))) AS files") || exit 2
  else
    values=$(for name in $CHECKED_SETTINGS; do
      value=$(configured "$name") || exit 2
      printf 'value|%s|%s\n' "$name" "$value"
    done) || exit 2
  fi
}

# Sets value to that of a setting, and path to the same as a file name.
look_up() {
  case $values in
    *"value|$1|"*) value=${values#*"value|$1|"} && value=${value%%"$newline"*} ;;
    *) value= ;;
  esac
  case $value in /*) path=$value ;; *) path=$data/$value ;; esac
}

is_on() {
  look_up "$1"
  case $value in '' | of | off | f* | n* | 0) return 1 ;; esac
}

# Arguments: the name of a setting, the message.
report_setting() {
  place=
  case $1 in
    '' | *[!A-Za-z0-9_.]*) ;;
    *)
      if is_running; then
        place=$(query "SELECT sourcefile, sourceline FROM pg_file_settings
          WHERE lower(name) = lower('$1') AND sourcefile IS NOT NULL ORDER BY seqno DESC LIMIT 1") || exit 2
      else
        place=$(grep -n -i "^[[:blank:]]*$1[[:blank:]=]" "$data/postgresql.conf" "$data/postgresql.auto.conf" |
          sed -n '$s/:\([0-9]*\):.*/|\1/p')
      fi
      ;;
  esac
  printf 'error|%s|%s\n' "${place:-$data/postgresql.conf|?}" "$2"
}

# Arguments: the name of a setting, the file that it names.
report_unreadable() {
  report_setting "$1" "could not read \"$2\" ($1)"
}

# Argument: what postgres has printed. Its first complaint is the cause.
report_complaint() {
  case $1 in
    *'LOG:  '*) message=${1#*LOG:  } ;;
    *) message=${1#*FATAL:  } ;;
  esac
  message=${message%%"$newline"*}
  # The token might be part of a password.
  message=${message%%, near token *}
  case $message in
    *' in file "'*'" line '[0-9]*)
      file=${message#* in file \"} line=${message##*\" line }
      printf 'error|%s|%s|%s\n' "${file%%\"*}" "${line%%[!0-9]*}" "$message"
      ;;
    *)
      name=${message#*parameter \"}
      report_setting "${name%%\"*}" "$message"
      ;;
  esac
}

# Sets missing to the first library of a list that is not installed on this node.
find_missing_library() {
  missing='' IFS=', "'
  for library in $1; do
    library=${library#\$libdir/}
    case $library in
      '') continue ;;
      /*) file=$library ;;
      *) file=${programs%/bin}/lib/$library ;;
    esac
    [ -e "$file" ] || [ -e "$file.so" ] || { missing=$library && break; }
  done
  unset IFS
}

# Without one of the session's libraries the server starts, but refuses every connection.
library_errors() {
  look_up dynamic_library_path
  # shellcheck disable=SC2016 # PostgreSQL's own variable.
  [ "$value" = '$libdir' ] || return 0
  for setting in shared_preload_libraries session_preload_libraries; do
    look_up "$setting"
    find_missing_library "$value"
    [ -z "$missing" ] || report_setting "$setting" "could not access file \"$missing\": No such file or directory"
  done
}

# "postgres -C" exits before the server compares its settings with each other.
combination_errors() {
  look_up wal_level
  if [ "$value" = minimal ] && { is_on max_wal_senders || is_on archive_mode; }; then
    report_setting wal_level 'wal_level "minimal" requires max_wal_senders = 0 and archive_mode = off'
  fi
  look_up superuser_reserved_connections
  reserved=$value
  look_up max_connections
  case $reserved:$value in
    :* | *: | *[!0-9:]*) ;;
    *)
      [ "$reserved" -lt "$value" ] ||
        report_setting max_connections "superuser_reserved_connections ($reserved) must be less than max_connections"
      ;;
  esac
}

# "postgres -C" also exits before the server checks its directory and opens its log.
directory_errors() {
  case $(stat -L -c '%U %a' "$data") in
    'postgres '*7[0145]0) ;;
    *' '[0-7]*) printf 'error|%s|?|%s\n' "$data" 'the directory must belong to postgres and have mode 0700 or 0750' ;;
    *) exit 2 ;;
  esac
  is_on logging_collector || return 0
  look_up log_directory
  [ -e "$path" ] || path=${path%/*}/
  [ -w "${path%/}/" ] || report_setting log_directory "could not open a log file in \"$value\""
}

# Arguments: a setting that names a PEM file, what it must contain, the OpenSSL command that reads all of it. Fails after
# an error. PostgreSQL ignores missing DH parameters.
pem_errors() {
  setting=$1 label=$2
  shift 2
  look_up "$setting"
  [ -n "$value" ] && [ -r "$path" ] || return 0
  grep -Eq "BEGIN .*($label)" "$path" && openssl "$@" "$path" >/dev/null 2>&1
  case $? in
    0) ;;
    1) report_unreadable "$setting" "$path" && return 1 ;;
    *) exit 2 ;;
  esac
}

# In PostgreSQL 18, the name is an alias for a list of groups.
curve_errors() {
  look_up ssl_ecdh_curve
  read -r version <"$data/PG_VERSION" || exit 2
  [ "${value:-prime256v1}" != prime256v1 ] && [ "$version" -lt 18 ] || return 0
  curves=$(openssl ecparam -list_curves) || exit 2
  printf '%s\n' "$curves" | sed -n 's/^ *\([^ :]*\) *:.*/\1/p' | grep -qxF -e "$value" ||
    report_setting ssl_ecdh_curve "invalid value for parameter \"ssl_ecdh_curve\": \"$value\""
}

# A reload keeps the old TLS context if the new one is invalid, so only the next start would show these.
tls_errors() {
  is_on ssl || return 0
  for setting in ssl_ca_file ssl_crl_file ssl_cert_file ssl_key_file; do
    look_up "$setting"
    [ -z "$value" ] || [ -r "$path" ] || { report_unreadable "$setting" "$path" && return; }
  done
  pem_errors ssl_ca_file CERTIFICATE crl2pkcs7 -nocrl -certfile &&
    pem_errors ssl_crl_file 'CERTIFICATE|CRL' crl2pkcs7 -nocrl -certfile &&
    pem_errors ssl_dh_params_file PARAMETERS dhparam -noout -in || return 0
  look_up ssl_ciphers
  if [ -n "$value" ]; then
    openssl ciphers -- "$value" >/dev/null 2>&1
    case $? in
      0) ;;
      1) report_setting ssl_ciphers 'could not set the cipher list (no valid ciphers available)' ;;
      *) exit 2 ;;
    esac
  fi
  look_up ssl_min_protocol_version
  minimum=$value
  look_up ssl_max_protocol_version
  case "$minimum $value" in
    *1.[123]\ *[vV]1 | *1.[23]\ *1.1 | *1.3\ *1.2)
      report_setting ssl_max_protocol_version 'ssl_min_protocol_version cannot be higher than ssl_max_protocol_version'
      ;;
  esac
  curve_errors && key_errors
}

key_errors() {
  look_up ssl_cert_file
  certificate=$path
  look_up ssl_key_file
  key=$path
  [ -n "$value" ] || return 0
  case $(stat -L -c '%U %a' "$key") in
    *' '[4-7]00 | 'root '[4-7]40) ;;
    *' '[0-7]*) report_setting ssl_key_file "private key file \"$key\" has group or world access" && return ;;
    *) exit 2 ;;
  esac
  look_up ssl_passphrase_command
  [ -z "$value" ] || return 0
  certified=$(openssl x509 -in "$certificate" -noout -pubkey 2>/dev/null)
  [ $? -le 1 ] || exit 2
  own=$(openssl pkey -in "$key" -passin pass: -pubout 2>/dev/null)
  case $?:$own in
    "0:$certified") ;;
    [01]:*) report_setting ssl_cert_file "\"$certificate\" is not a certificate for \"$key\"" ;;
    *) exit 2 ;;
  esac
}

# Sets hba to the file with the client rules.
find_hba() {
  look_up hba_file
  hba=$path
  [ -n "$value" ] || hba=$data/pg_hba.conf
}

# Only a running server can parse pg_hba.conf. A rule that has both a type and an error merely never matches.
# The word that a malformed option is quoted with might be part of a password.
hba_errors() {
  find_hba
  [ -r "$hba" ] || { report_unreadable hba_file "$hba" && return; }
  is_running || return 0
  query "SELECT 'error', coalesce(to_jsonb(r) ->> 'file_name', current_setting('hba_file')), line_number::text,
      regexp_replace(error, '(?<=name=value format):.*', '')
    FROM pg_hba_file_rules r WHERE type IS NULL
    UNION ALL SELECT 'error', current_setting('hba_file'), '1', 'contains no entries'
    WHERE NOT EXISTS (SELECT FROM pg_hba_file_rules)"
}

# Sets errors to the lines. Unless postgres itself rejects the files, look_up can be used afterwards.
# shellcheck disable=SC2034 # The caller reads it.
find_errors() {
  complaint=$("$programs/postgres" -D "$data" -c lc_messages=C -C data_directory 2>&1)
  case $? in
    0) read_values && errors=$(library_errors && combination_errors && directory_errors && tls_errors && hba_errors) ;;
    1) errors=$(report_complaint "$complaint") ;;
    # A cluster that Futago has not built can have the file elsewhere.
    *) [ -d "$data/futago-running" ] && [ ! -e "$data/postgresql.conf" ] && errors="error|$data/postgresql.conf|?|the file is missing" ;;
  esac || exit 2
}
