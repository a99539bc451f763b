# shellcheck shell=bash disable=SC2154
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

lift_ban() {
  cibadmin --delete --xml-text "<rsc_location id=\"$ban\"/>" >/dev/null 2>&1
}

# Without the ban, each failed start would move the file system to the other node. If this program or its node dies,
# futago-guard deletes the ban as soon as the lock is free. On a cluster without futago-guard, the ban expires.
ban_peer() {
  ban=futago-room-$NODE
  exec 9>/run/futago-make-room.lock && flock --shared 9 || return
  trap lift_ban EXIT
  trap 'exit 1' HUP INT TERM PIPE
  cibadmin --modify --allow-create --scope constraints --xml-text "
    <rsc_location id='$ban' rsc='$GROUP'>
      <rule id='$ban-rule' score='-INFINITY' boolean-op='and'>
        <expression id='$ban-node' attribute='#uname' operation='eq' value='$1'/>
        <date_expression id='$ban-end' operation='lt' end='$(date -u -d '+15 minutes' '+%F %T Z')'/>
      </rule>
    </rsc_location>" >/dev/null 2>&1
}

# A cleanup during a running operation can leave Pacemaker with a wrong state, so wait first.
clear_failures() {
  crm_resource --wait --timeout=120s >/dev/null 2>&1
  crm_resource --cleanup --resource "$GROUP" >/dev/null 2>&1
}

await_mount() {
  read_uptime
  local deadline=$((uptime + MOUNT_SECONDS))
  data_is_mounted || clear_failures
  until data_is_mounted; do
    ! has_passed "$deadline" || return
    sleep 1
  done
}

pacemaker_reports_started() {
  crm_mon -1 -r --output-as=xml | grep '<resource id="pgsql" [^>]*role="Started" [^>]*failed="false"' >/dev/null
}

# Fails as soon as Pacemaker has nothing left to try.
start_postgresql() {
  read_uptime
  local deadline=$((uptime + START_SECONDS)) idle=0
  clear_failures
  until pacemaker_reports_started && accepts_queries; do
    if crm_resource --wait --timeout=10s >/dev/null 2>&1; then ((++idle)); else idle=0; fi
    ((idle < 10)) && ! has_passed "$deadline" || return
    sleep 1
  done
}

# A temporary table needs a new block and a flushed commit record, and changes no data.
prove_commit() {
  local said
  said=$(query 60 postgres 'SET synchronous_commit = local; CREATE TEMPORARY TABLE futago_test AS SELECT 1' 2>&1) ||
    fail no-commit "$said"
  emit committed
}

# For the rollback of an upgrade, which has to start a server before it can free anything.
do_release_if_full() {
  ! has_less_than "$FULL_BYTES" || release_reserve_file || release_root_blocks
}

# make-room PEER
do_make_room() {
  local reserve ban=
  accepts_queries || ban_peer "$1" || fail no-pacemaker
  await_mount || fail not-mounted
  delete_copies
  reserve=$(reserve_bytes) || fail not-mounted
  has_less_than "$reserve" && release_reserve_file
  has_less_than "$FULL_BYTES" && release_root_blocks
  if ! start_postgresql; then
    has_less_than "$reserve" || fail not-started
    { release_root_blocks && start_postgresql; } || fail exhausted
  fi
  [ -z "$ban" ] || lift_ban
  emit available "$(available_bytes)"
  [ "$(reserve_state)" = held ] || emit restores-at "$(bytes_needed_to_restore)"
  report_usage
  # PostgreSQL can keep running on the WAL segments that it has, while no table can grow.
  ! has_less_than "$FULL_BYTES" || fail still-full
  prove_commit
}
