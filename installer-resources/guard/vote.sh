# shellcheck shell=bash disable=SC2034
# Written by Futago, the same on both nodes. To undo: futago remove.
# What corosync-qdevice and Corosync know about the witness and the membership.

# Holds witness_connection, join_counts and quorum_loss from when this node last knew that it had missed no write.
# It exists only in a cluster with a witness, and outlives futago-guard.
readonly CONFIRMATION=/run/futago-witness
# Holds the uptime at which this node last lacked quorum. wait_for_all makes that last until the peer joins again, and
# a heuristic in corosync.conf writes this file before any join is complete. So even a short loss is noticed.
readonly QUORUM_LOSS=/run/futago-no-quorum

# Sets ring, members, has_vote, has_quorum and witness_connection, which is the time when that began, or "none".
# The quorum node list changes together with the quorum, and only after the witness has decided.
read_vote() {
  local report line
  report=$(exec timeout -s KILL 5 corosync-qdevice-tool -sv 2>/dev/null) || return
  ring='' members=0 has_vote=false has_quorum=false witness_connection=none
  while read -r line; do
    case $line in
      'Ring ID:'*) ring=${line##*[[:space:]]} ;;
      *', State = member') members=$((members + 1)) ;;
      'Last poll call:'*'(cast vote)') has_vote=true ;;
      Quorate:*Yes) has_quorum=true ;;
      'Connected since:'*) witness_connection=${line##*[[:space:]]} ;;
    esac
  done <<<"$report"
  ((members > 0))
}

# Sets join_counts, which changes whenever a node joins.
read_join_counts() {
  local report key value
  report=$(exec timeout -s KILL 5 corosync-cmapctl runtime.members. 2>/dev/null) || return
  join_counts=
  while read -r key _ _ value; do
    [[ $key != *.join_count ]] || join_counts+=$value/
  done <<<"$report"
  [ -n "$join_counts" ]
}

read_quorum_loss() {
  quorum_loss=never
  [ ! -e "$QUORUM_LOSS" ] || read -r quorum_loss _ <"$QUORUM_LOSS"
}

# The peer can get the vote only if the witness drops this node, which ends the connection, or denies it the vote,
# which ends its quorum.
peer_never_had_the_vote() {
  $has_quorum && [ "$witness_connection" != none ] && read_quorum_loss &&
    [ "$witness_connection $quorum_loss" = "$confirmed_connection $confirmed_loss" ]
}

# Prints whether this node may begin to write alone:
#   granted    it is alone, has the vote, and has missed nothing
#   refused    it is alone, and its peer might have had the vote
#   together   the peer is a member, and cannot have been alone with the vote
#   unknown    the peer has just rejoined, or Corosync does not answer
print_verdict() {
  read -r confirmed_connection confirmed_counts confirmed_loss <"$CONFIRMATION"
  if ! read_vote || ! read_join_counts; then
    echo unknown
  elif ((members == 1)); then
    if peer_never_had_the_vote; then echo granted; else echo refused; fi
  elif [ "$join_counts" = "$confirmed_counts" ] || peer_never_had_the_vote; then
    echo together
  else
    echo unknown
  fi
}
