# shellcheck shell=sh disable=SC2154
# After a failed start, returns the settings that prevent it to the values that the server was last running with; see
# running.sh. Everything else stays as the owner has written it. Needs server.sh and errors.sh. Further arguments:
#   apply LOG   LOG has the server's complaints. Fails if there is nothing left to change.
#   undo        the server has not started with those values either
#   keep        it has started. The original files stay as FILE.futago-failed.
kept=$data/futago-running
# The first complaint, and then each changed file.
changes=$data/futago-fallback.new
umask 077

is_changed() {
  grep -qsxF -e "$1" "$changes"
}

# Argument: a file. It is saved before its first change.
save() {
  case $1 in "$data"/*) ;; *) return 1 ;; esac
  is_changed "$1" || { cp -p "$1" "$1.futago-failed" && sync -d "$1.futago-failed" && echo "$1" >>"$changes"; }
}

# Argument: a file. Reads its new contents.
rewrite() {
  save "$1" && cat >"$1.new" && sync -d "$1.new" && mv "$1.new" "$1"
}

# Arguments: a setting, its value. Fails if the files already say so. The last line for a setting counts.
pin() {
  value=$(configured "$1") && [ "$value" = "$2" ] && return 1
  pinned="$1 = '$(printf %s "$2" | sed "s/[\\\\']/&&/g")'"
  [ "$pinned" != "$(grep "^$1 = " "$data/postgresql.auto.conf" | tail -n 1)" ] || return 1
  { cat "$data/postgresql.auto.conf" && printf '\n%s\n' "$pinned"; } | rewrite "$data/postgresql.auto.conf" &&
    printf '%s\n' "$pinned" >>"$kept/pinned"
}

# Argument: a pattern for the lines of the running settings to pin. Fails if none differs.
pin_running() {
  grep -E "$1" "$kept/settings" | {
    status=1
    while IFS='|' read -r name _ running; do
      ! pin "$name" "$running" </dev/null || status=0
    done
    exit "$status"
  }
}

# A library's settings are unknown until it is loaded. Another listen_addresses could admit more clients, so it returns
# only if it is the cause.
pin_restart_settings() {
  contexts=postmaster
  ! grep -q 'could not create any TCP' "$log" || contexts='postmaster|listener'
  pin_running "^[^.|]*\|($contexts)\|"
}

# Arguments: a file, the number of a line. Its setting gets the value that it had. A line that names no such setting
# might have been any of those that restrict access.
disable_line() {
  name=$(sed -n "$2s/^[[:blank:]]*\([A-Za-z0-9_.]*\).*/\1/p" "$1" | tr '[:upper:]' '[:lower:]')
  sed "$2s/^/# Disabled by Futago: /" "$1" | rewrite "$1" || return
  if grep -q "^$name|" "$kept/settings"; then pin_running "^$name\|"; else pin_running '^ssl|^[^|]*\|(listener|rules)\|'; fi
  return 0
}

pin_certificate() {
  [ -s "$kept/server.key" ] && pin ssl_key_file "$kept/server.key" && { pin ssl_cert_file "$kept/server.crt" || :; }
}

# An earlier CA or revocation list could admit more clients, so the server accepts no client certificate at all.
drop_authority() {
  pin ssl_ca_file '' || :
  authority=$(configured ssl_ca_file) && [ -z "$authority" ] && { pin ssl_crl_file '' || :; }
}

# Argument: pg_hba.conf or postgresql.conf. A file that is missing or has no bytes states nothing, so what the server was
# running with still holds.
restore_file() {
  [ ! -s "$data/$1" ] && [ -s "$kept/$1" ] && [ ! -e "$kept/$1.outdated" ] && : >"$data/$1.futago-failed" &&
    echo "$data/$1" >>"$changes" && rewrite "$data/$1" <"$kept/$1"
}

restore_rules() {
  find_hba
  [ "$hba" = "$data/pg_hba.conf" ] && restore_file pg_hba.conf
}

# Reads the first error, and fails if it has no remedy.
correct_error() {
  IFS='|' read -r _ file line message
  case $line:$message in
    *'(hba_file)') pin_running '^hba_file\|' || restore_rules ;;
    *'(ssl_ca_file)' | *'(ssl_crl_file)') drop_authority ;;
    *'(ssl_dh_params_file)') pin ssl_dh_params_file '' ;;
    *':the file is missing') restore_file postgresql.conf ;;
    *':private key file'* | *'is not a certificate'* | *':could not read'*) pin_running '^ssl_(cert|key)_file\|' || pin_certificate ;;
    [0-9]*) disable_line "$file" "$line" ;;
    *'parameter "'*)
      name=${message#*parameter \"}
      name=$(printf %s "${name%%\"*}" | tr -c -d 'A-Za-z0-9_.' | tr '[:upper:]' '[:lower:]')
      pin_running "^$name\|" || { default=$(bare_postgres -C "$name" 2>/dev/null) && pin "$name" "$default"; }
      ;;
    *) false ;;
  esac
}

correct_settings() {
  corrected=1 previous='' is_pinned=false
  for _ in $(seq 50); do
    if ! $is_pinned && configured port >/dev/null; then
      is_pinned=true
      ! pin_restart_settings || corrected=0
    fi
    find_errors
    [ -n "$errors" ] || break
    [ "${errors#error|*|*|}" != "$previous" ] || break
    previous=${errors#error|*|*|}
    printf '%s\n' "$errors" | correct_error || break
    corrected=0
  done
  return "$corrected"
}

# The first matching rule decides, so leaving one out could admit more clients. After an invalid line, a rule stays
# only if it rejects, or if it and all other rules of the running server are still there.
correct_rules() {
  find_hba
  invalid=$(sed -n 's/.*line \([0-9]*\) of configuration file "\(.*\)"$/\1 \2/p' "$log")
  [ -n "$invalid" ] && [ -s "$kept/pg_hba.conf" ] && ! printf '%s\n' "$invalid" | cut -d ' ' -f 2- | grep -qvxF -e "$hba" || return
  awk -v invalid=" $(printf '%s\n' "$invalid" | cut -d ' ' -f 1 | tr '\n' ' ')" '
    { line = $0; sub(/[ \t]*(#.*)?\r?$/, ""); $1 = $1 }
    FILENAME == ARGV[1] { if ($0 != "") was_running[$0]; next }
    {
      text[++count] = line
      rule[count] = $0
      is_invalid[count] = index(invalid, " " count " ") || (is_invalid[count - 1] && rule[count - 1] ~ /\\$/)
      if (!is_invalid[count]) is_present[$0]
    }
    END {
      for (each in was_running) if (!(each in is_present)) is_incomplete = 1
      for (n = 1; n <= count; n++) {
        if (is_invalid[n]) is_after = 1
        stays = rule[n] == "" || rule[n] ~ / reject$/ || ((rule[n] in was_running) && !is_incomplete)
        print (is_invalid[n] || (is_after && !stays) ? "# Disabled by Futago: " : "") text[n]
      }
      # The owner of the files can always get in, and the server does not start without any rule.
      if (is_incomplete) print "local all postgres peer"
    }' "$kept/pg_hba.conf" "$hba" | rewrite "$hba"
}

case $1 in
  apply)
    log=$2
    [ -s "$kept/settings" ] || exit 1
    [ -e "$changes" ] || printf '%s\n' "$(sed -n 's/, near token .*//; s/\(name=value format\):.*/\1/; s/^.*\(FATAL\|LOG\):  *\(.*\)/\2/p; s/^postgres: //p' "$log" |
      grep -Ev '^(starting PostgreSQL|listening on|database system|redirecting log|ending log)' | head -n 1)" >"$changes"
    correct_settings || { [ -z "$errors" ] && { restore_rules || correct_rules; }; }
    ;;
  undo)
    [ -e "$changes" ] || exit 0
    tail -n +2 "$changes" | while IFS= read -r file; do
      # An empty postgresql.conf would start the server with its defaults.
      [ -s "$file.futago-failed" ] || [ "$file" != "$data/postgresql.conf" ] || { rm -f "$file" "$file.futago-failed" && continue; }
      mv "$file.futago-failed" "$file"
    done
    rm "$changes"
    ;;
  keep) touch "$changes" && mv "$changes" "$data/futago-fallback.log" ;;
esac
