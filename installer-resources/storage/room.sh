# shellcheck shell=bash
# Written by Futago. The way out of a full data disk: release space and start PostgreSQL on this node.

GROUP=group_pgsql
MOUNT_SECONDS=180
# Crash recovery can take as long as Pacemaker's start timeout.
START_SECONDS=3600

accepts_queries() {
  [ "$(query 10 postgres 'SELECT 1' 2>/dev/null)" = 1 ]
}

has_less_than() {
  local available
  available=$(available_bytes) && ((available < $1))
}

# Without the ban, each failed start would move the file system to the other node.
# The ban expires on its own if this program is killed.
ban_peer() {
  banned=$1
  trap 'crm_resource --clear --resource "$GROUP" --node "$banned" >/dev/null 2>&1' EXIT
  trap 'exit 1' HUP INT TERM PIPE
  crm_resource --ban --resource "$GROUP" --node "$banned" --lifetime PT15M >/dev/null 2>&1
}

# A cleanup during a running operation can leave Pacemaker with a wrong state, so wait first.
clear_failures() {
  crm_resource --wait --timeout=120s >/dev/null 2>&1
  crm_resource --cleanup --resource "$GROUP" >/dev/null 2>&1
}

await_mount() {
  local deadline=$((SECONDS + MOUNT_SECONDS))
  is_mounted || clear_failures
  until is_mounted; do
    ((SECONDS < deadline)) || return
    sleep 1
  done
}

pacemaker_reports_started() {
  crm_mon -1 -r --output-as=xml | grep '<resource id="pgsql" [^>]*role="Started" [^>]*failed="false"' >/dev/null
}

# Fails as soon as Pacemaker has nothing left to try.
start_postgresql() {
  local deadline=$((SECONDS + START_SECONDS)) idle=0
  clear_failures
  until pacemaker_reports_started && accepts_queries; do
    if crm_resource --wait --timeout=10s >/dev/null 2>&1; then ((++idle)); else idle=0; fi
    ((idle < 10 && SECONDS < deadline)) || return
    sleep 1
  done
}

# A transaction ID forces a commit record, so this proves that WAL can be written, and changes no data.
prove_commit() {
  local said
  said=$(query 60 postgres 'SELECT txid_current()' 2>&1) || fail no-commit "$said"
  emit committed
}

# make-room PEER
do_make_room() {
  local reserve
  accepts_queries || ban_peer "$1" || fail no-pacemaker
  await_mount || fail not-mounted
  reserve=$(reserve_bytes) || fail not-mounted
  has_less_than "$reserve" && release_reserve_file
  has_less_than "$FULL_BYTES" && release_root_blocks
  if ! start_postgresql; then
    has_less_than "$reserve" || fail not-started
    { release_root_blocks && start_postgresql; } || fail exhausted
  fi
  prove_commit
  emit available "$(available_bytes)"
  [ "$(reserve_state)" = held ] || emit restores-at "$(bytes_needed_to_restore)"
  report_usage
}
