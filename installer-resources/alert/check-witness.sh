# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The witness's vote, and this node's standing in the witness's record. The limits are those of "futago status".

readonly RECORD_DIRECTORY=/run/futago-record RECORD_STALE_SECONDS=30 RECORD_AWAY_SECONDS=12

has_record_service() {
  [ -n "$WITNESS" ] && [ -e /etc/systemd/system/futago-record.service ]
}

# Sets record_holders, record_agreement and record_standing. Besides the service's own standings, that can be absent,
# stopped, or unreachable if more than one request has failed.
read_record_status() {
  local written since
  record_standing=absent record_holders=- record_agreement=none
  has_record_service || return 0
  read_clock
  if ! { read -r written record_standing record_holders record_agreement <"$RECORD_DIRECTORY/status"; } 2>/dev/null ||
    [[ ! $written =~ ^[0-9]+$ ]] || ((uptime - written > RECORD_STALE_SECONDS)); then
    record_standing=stopped record_holders=- record_agreement=none
  elif [ "$record_standing" = away ] && since=$(read_number "$RECORD_DIRECTORY/away") &&
    ((uptime - since >= RECORD_AWAY_SECONDS)); then
    record_standing=unreachable
  fi
}

# With a witness, Pacemaker keeps the database running without quorum.
serves_without_quorum() {
  ! $has_quorum && [ "$active_node" = "$NODE" ] && has_record_service
}

# The peer's disk stays unknown while DRBD's handler asks the record whether this node may write alone.
writes_await_record() {
  has_record_service && is_active "$own_check" && (query_drbd timeout 5 && [ "$peer_disk" = DUnknown ])
}

report_silent_record() {
  local error
  error=$(tail -n 1 "$RECORD_DIRECTORY/witness-error" 2>/dev/null)
  error=${error%$'\r'}
  if [ -n "$error" ]; then
    report "$1" "$TODAY" "cluster.finding.record-silent" "$WITNESS" "$NODE" "$error"
  else
    report_timeout "$1" "cluster.finding.record-silent" "$WITNESS" "$NODE" "$(say "cluster.text.record-timeout")"
  fi
}

# A witness that is down lacks both its vote and its record, which is one problem.
check_witness_answers() {
  local votes problem=witness:vote
  # The exit status also says whether there is a quorum.
  votes=$(timeout "$QUERY_SECONDS" corosync-quorumtool -s 2>/dev/null)
  [[ $votes =~ Expected\ votes:\ +3 ]] || return 0
  if serves_without_quorum; then
    report "$problem" "$TODAY" "cluster.finding.witness-alone" "$WITNESS" "$NODE"
  elif [[ $votes =~ \ 0\ +1\ +Qdevice ]]; then
    if [ "$record_standing" = unreachable ]; then report_silent_record "$problem"; else report_ok "$problem"; fi
  elif ! $has_quorum; then
    report "$problem" "$TODAY" "cluster.finding.witness-needed" "$WITNESS" "$NODE"
  elif [ "$record_standing" != unreachable ]; then
    report "$problem" "$TODAY" "cluster.finding.witness-missed" "$WITNESS" "$NODE"
  # The standby's promise is the active node's leave.
  elif [[ $record_agreement == leave || ($record_agreement == promised && $active_node == "$PEER") ]]; then
    report "$problem" "$TODAY" "cluster.finding.witness-down-leave" "$WITNESS"
  else
    report "$problem" "$TODAY" "cluster.finding.witness-down" "$WITNESS"
  fi
}

# One failed request does not change the answer.
may_claim_record() {
  [ "$record_agreement" != promised ] &&
    [[ $record_standing == holder || ($record_standing == away && ,$record_holders, == *,"$NODE",*) ]]
}

check_standing() {
  local problem=witness:standing-$NODE
  if [ "$record_standing" = stopped ]; then
    report_silent_service futago-record "$problem" "cluster.finding.record-stopped" "$NODE"
  elif [[ $record_standing =~ ^(absent|unreachable)$ || $active_node != "$PEER" ]] || ! $replicating ||
    may_claim_record; then
    report_ok "$problem"
  elif [ "$record_standing" = unreadable ]; then
    report "$problem" "$TODAY" "cluster.finding.record-stamp" "$NODE"
  elif [ "$record_standing" = blank ]; then
    report "$problem" "$TODAY" "cluster.finding.record-blank" "$NODE"
  else
    report "$problem" "$TODAY" "cluster.finding.record-pending" "$NODE"
  fi
}

# Silence is also what a node hears whose ping targets have died with its peer, so it is no excuse for long.
has_just_fallen_silent() {
  local heard
  [[ $own_check == *' silent' ]] && heard=$(read_number last-heard) && ((uptime - heard < SILENCE_SECONDS))
}

# Whether the witness has preferred the peer, which therefore runs, or whether this node reaches no machine at all.
is_cut_off() {
  local record_standing record_holders record_agreement
  read_record_status
  case $record_standing in
    behind | older) [[ $(timeout "$QUERY_SECONDS" corosync-qdevice-tool -s 2>/dev/null) =~ State:[[:space:]]+Connected ]] ;;
    away | unreachable) [[ $own_check == *' lost' ]] || has_just_fallen_silent ;;
    *) false ;;
  esac
}

check_witness() {
  local record_standing record_holders record_agreement
  [ -n "$WITNESS" ] || return 0
  read_record_status
  check_witness_answers
  check_standing
}
