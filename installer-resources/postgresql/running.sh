# shellcheck shell=sh disable=SC2154
# Keeps what the server is running with, for fallback.sh. Needs server.sh. Further argument: "sound" if the
# configuration has no error. Otherwise, the server might show TLS settings that it has failed to load. With "files",
# it only notes which copies are outdated, which needs no login.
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
  [ ! -f "$file" ] || { keep "$2" <"$file" && rm -f "$kept/$2.outdated"; }
}

# The server might have loaded a file that admits fewer clients than its copy.
for name in pg_hba.conf postgresql.conf; do
  [ ! -e "$kept/$name" ] || [ ! -s "$data/$name" ] || cmp -s "$data/$name" "$kept/$name" || touch "$kept/$name.outdated"
done
[ "$1" != files ] || { echo end && exit; }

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
    keep_file config_file postgresql.conf || exit 2
else
  settings=$(printf '%s\n' "$settings" | grep -v '^ssl'; grep -s '^ssl' "$kept/settings")
fi
printf '%s\n' "$settings" | keep settings && echo end
