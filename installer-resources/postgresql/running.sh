# shellcheck shell=sh disable=SC2154
# Keeps what the server is running with, for fallback.sh. Needs server.sh. Further argument: "sound" if the
# configuration has no error. Otherwise, the server might show TLS settings that it has failed to load.
kept=$data/futago-running
umask 077

# Argument: a name in that directory. Reads its contents.
keep() {
  cat >"$kept/new" || exit 2
  if cmp -s "$kept/new" "$kept/$1"; then rm "$kept/new"; else sync -d "$kept/new" && mv "$kept/new" "$kept/$1"; fi
}

# Arguments: a setting that names a file, the name of its copy.
keep_file() {
  file=$(query "SHOW $1") || exit 2
  case $file in /*) ;; *) file=$data/$file ;; esac
  [ ! -f "$file" ] || keep "$2" <"$file"
}

# The server might have loaded rules that are stricter than the copy.
note_changed_rules() {
  file=$(query "SHOW hba_file") || exit 2
  [ ! -s "$file" ] || cmp -s "$file" "$kept/pg_hba.conf" || touch "$kept/rules-changed"
}

is_running && mkdir -p "$kept" || exit 2
# Lines of NAME|CONTEXT|VALUE. The settings that decide who can connect get contexts of their own.
settings=$(query "SELECT lower(name),
    CASE WHEN name = 'listen_addresses' THEN 'listener' WHEN name IN ('hba_file', 'ident_file') THEN 'rules' ELSE context END,
    CASE WHEN source = 'configuration file' OR name IN ('hba_file', 'ident_file') THEN reset_val ELSE boot_val END
  FROM pg_settings
  WHERE (source = 'configuration file' OR (context = 'postmaster' AND source IN ('default', 'override')))
    AND name NOT IN ('config_file', 'data_directory') AND reset_val !~ '[[:cntrl:]]'
  ORDER BY 1") || exit 2
if [ "$1" = sound ]; then
  keep_file ssl_cert_file server.crt && keep_file ssl_key_file server.key && keep_file hba_file pg_hba.conf &&
    keep_file ssl_ca_file ssl_ca_file && keep_file ssl_crl_file ssl_crl_file && rm -f "$kept/rules-changed" || exit 2
else
  note_changed_rules
  settings=$(printf '%s\n' "$settings" | grep -v '^ssl'; grep -s '^ssl' "$kept/settings")
fi
printf '%s\n' "$settings" | keep settings && echo end
