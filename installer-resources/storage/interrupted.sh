# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# What an upgrade or an import has left on the data disk if its job has died, for example with its node.

is_importing() {
  is_job_running /run/futago-import/job
}

is_upgrading() {
  is_job_running /run/futago-upgrade/status
}

# An upgrade that has changed nothing is named for a week, because the owner need not repeat it.
print_interrupted_upgrade() {
  local upgrade=$MOUNT/futago-upgrade serving mode version
  serving=$(head -c 2 "$MOUNT/data/PG_VERSION" 2>/dev/null | tr -cd 0-9)
  read -r mode version < <(find "$upgrade/begun" -mtime -7 -printf %l 2>/dev/null)
  if grep -qsx "$serving" "$upgrade/unfinished"; then
    emit interrupted switched "$serving"
  elif [[ $mode =~ ^(upgrade|rollback)$ && $version != "$serving" ]]; then
    emit interrupted "$mode" "$version"
  fi
}

# The record belongs to postgres; see import/record.sh.
print_interrupted_import() {
  local record=$MOUNT/futago-import/current kind=import
  [ -s "$record/id" ] || return 0
  [ ! -s "$record/reopen.sql" ] || kind=source-closed
  emit interrupted "$kind" "$(as_postgres head -c 300 "$record/source" | tr -d '[:cntrl:]')"
}

print_interruptions() {
  is_upgrading || print_interrupted_upgrade
  is_importing || print_interrupted_import
}

# The half-made copy can be as large as the database. It is renamed first, because a new job might begin meanwhile.
delete_upgrade_copies() {
  local upgrade=$MOUNT/futago-upgrade copy
  [[ -L $upgrade/begun && -d $MOUNT/data && ! -e $upgrade/switching ]] || return 0
  for copy in "$upgrade"/{work,next}; do
    if [ -d "$copy" ] && is_abandoned "$copy" && ! is_upgrading; then
      mv -T "$copy" "$upgrade/abandoned" 2>/dev/null
    fi
    [ ! -d "$upgrade/abandoned" ] ||
      { as_postgres timeout 120 find "$upgrade/abandoned" -mindepth 1 -delete && rmdir "$upgrade/abandoned"; }
  done
}
