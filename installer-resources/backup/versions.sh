# shellcheck shell=bash
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# Written by Futago, the same on both nodes. To undo: futago remove.
# After "futago upgrade", the repository has backups of several major versions.

# connect_as_version_of DIRECTORY: a server rejects a login with a setting that only later versions know.
connect_as_version_of() {
  local database=$PGDATABASE
  superuser_environment "$(<"$1/PG_VERSION")" synchronous_commit=local
  PGDATABASE=$database
}

# use_programs_of DIRECTORY: puts the programs for that data directory's major version first on the PATH.
use_programs_of() {
  local version installed=${PATH%%:*}
  { read -r version <"$1/PG_VERSION"; } 2>/dev/null
  [[ ${version:-} =~ ^[0-9]+$ && $installed =~ ^(.*[/-])([0-9]+)/bin$ && ${BASH_REMATCH[2]} != "$version" ]] || return 0
  [ -x "${BASH_REMATCH[1]}$version/bin/postgres" ] || fail_with other-version "$version"
  PATH=${BASH_REMATCH[1]}$version/bin:${PATH#*:}
  connect_as_version_of "$1"
}

# Lets the repository take the WAL and the backups of the data directory that is now in service. Its WAL does not
# continue the archive, so what is known about the archive's end is forgotten, once.
do_follow_upgrade() {
  local current said
  need_database
  need_write_access
  alone backup
  use_programs_of "$data"
  need_login
  current=$(identity "$data") || exit
  if [ "$(cat "$notes/identity" 2>/dev/null)" != "$current" ]; then
    gap upgraded && rm -f "$notes"/{archived,taken,made} && note "$notes/identity" "$current" || exit
  fi
  said=$("${backrest[@]}" "--pg1-database=$PGDATABASE" stanza-upgrade 2>&1) || fail "$(gist "$said")"
}
