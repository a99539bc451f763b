# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Decides where the database runs by temporarily banning it from the peer. The standby does so to take over, and the
# active node to keep a database whose disk is full. Resource stickiness keeps the database in place afterwards.

# A switchover notes NODE.PID.TIME for as long as its constraints exist; see scripts/move-group.sh.
readonly MOVE="//nvpair[@name='futago-move']"
readonly BANS="//rsc_location[starts-with(@id, 'futago-guard-') or starts-with(@id, 'futago-room-')] | $MOVE"
# A fault must be seen in this many rounds in a row.
readonly CONFIRMING_ROUNDS=3
# A takeover that has not finished after about 10 minutes is abandoned.
readonly TAKEOVER_ROUNDS=300
# After a takeover, this node waits before the next one. With a failed disk the peer still accepts connections, so
# a takeover that keeps failing must not interrupt it often.
readonly -A HOLD_DOWN_ROUNDS=([network]=15 [disk]=300)

ban_reason=
ban_round=0
faulty_rounds=0
declare -A next_takeover_round=([network]=0 [disk]=0)

ban_constraint() {
  echo "<rsc_location id=\"futago-guard-$NODE\" rsc=\"group_pgsql\" node=\"$PEER\" score=\"-INFINITY\"/>"
}

create_ban() {
  pacemaker cibadmin --modify --allow-create --scope constraints --xml-text "$(ban_constraint)"
}

# Argument: the constraint's ID.
delete_ban() {
  pacemaker cibadmin --delete --xml-text "<rsc_location id=\"$1\"/>" 2>/dev/null
}

ban_peer() {
  ban_reason=$1 ban_round=$round
  create_ban
}

lift_ban() {
  [ -n "$ban_reason" ] || return 0
  log "$PEER may run the database again"
  ban_reason=
  delete_ban "futago-guard-$NODE"
}

# Prints why this node, as an up-to-date standby, would be the better place for the database.
takeover_reason() {
  [ "$role $disk $connection $peer_role" = 'Secondary UpToDate Connected Primary' ] || return 0
  if peer_has_lost_network; then
    echo network
  elif peer_has_lost_disk && could_serve_database && ! is_worse_connected_than_peer; then
    echo disk
  fi
}

fault_is_unconfirmed() {
  ((faulty_rounds > 0 && faulty_rounds < CONFIRMING_ROUNDS))
}

consider_takeover() {
  local reason
  reason=$(takeover_reason)
  if [ -z "$reason" ]; then
    faulty_rounds=0
    return
  fi
  faulty_rounds=$((faulty_rounds + 1))
  ((faulty_rounds >= CONFIRMING_ROUNDS && round >= ${next_takeover_round[$reason]})) || return 0
  if would_run_here_with "$(ban_constraint)"; then
    log "Taking over the database: $PEER has lost its $reason"
    next_takeover_round[$reason]=$((round + ${HOLD_DOWN_ROUNDS[$reason]}))
    ban_peer "$reason"
  else
    ((faulty_rounds > CONFIRMING_ROUNDS)) ||
      log "$PEER has lost its $reason, but Pacemaker would not start the database on $NODE"
    next_takeover_round[$reason]=$((round + SLOW_ROUNDS))
  fi
}

takeover_is_over() {
  ! is_connected || ((round - ban_round >= TAKEOVER_ROUNDS)) ||
    { ((round - ban_round >= CONFIRMING_ROUNDS)) && cluster_is_idle; }
}

# Without its own disk this node must give the database up, full or not.
must_keep_database() {
  [ "$role $disk $connection" = 'Primary UpToDate Connected' ] && data_disk_is_full
}

decide_placement() {
  case $ban_reason in
    '')
      if must_keep_database; then
        log "The data disk is full. The database stays on $NODE, because the copy on $PEER is just as full"
        ban_peer full-disk
      else
        consider_takeover
      fi
      ;;
    full-disk) must_keep_database || lift_ban ;;
    *) ! takeover_is_over || lift_ban ;;
  esac
}

delete_leftover_ban() {
  ! cib_has "//rsc_location[@id='$1']" || delete_ban "$1"
}

# The ban of a switchover that has died would prevent the next failover.
delete_leftover_move() {
  local move process
  move=$(pacemaker crm_attribute --type crm_config --name futago-move --query --quiet 2>/dev/null) || return 0
  move=${move%.*} process=${move##*.}
  case ${move%.*} in
    "$NODE") [ ! -d "/proc/$process" ] ;;
    "$PEER") ! is_connected ;;
    *) false ;;
  esac || return 0
  log "Removing the constraints of a switchover that has died"
  pacemaker crm_resource --clear --resource group_pgsql >/dev/null &&
    pacemaker crm_attribute --type crm_config --name futago-move --delete >/dev/null
}

# Repairs what a crash or a failed command has left. A ban must never outlive the node or the program that wanted it.
# "futago make-room" bans the peer too, and holds a lock meanwhile.
reconcile_bans() {
  if [ -n "$ban_reason" ]; then
    create_ban
  else
    delete_leftover_ban "futago-guard-$NODE"
  fi
  ! flock --nonblock /run/futago-make-room.lock true || delete_leftover_ban "futago-room-$NODE"
  if ! is_connected; then
    delete_leftover_ban "futago-guard-$PEER"
    delete_leftover_ban "futago-room-$PEER"
  fi
  delete_leftover_move
}
