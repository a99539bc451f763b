# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Keeps DRBD's promotion working after one of the cluster's daemons has crashed.

readonly PROMOTING_AGENT='/linbit/drbd promote$'

futile_promotion_seen=false

# Matches if the CIB has no promotion score for this node.
missing_score() {
  echo "//node_state[@uname='$NODE' and not(.//nvpair[@name='master-drbd'])]"
}

# When a Pacemaker daemon restarts, the node's attributes can vanish from the CIB while the attribute manager still has
# them, and so never writes them again. Without a promotion score, no node would be promoted.
restore_promotion_score() {
  if [ "$disk" = UpToDate ] && cib_has "$(missing_score)"; then
    pacemaker attrd_updater --refresh
  fi
}

promotion_is_futile() {
  [ "$role $connection $peer_role" = 'Secondary Connected Primary' ] && pgrep -f "$PROMOTING_AGENT" >/dev/null &&
    [[ $(pacemaker crmadmin --status "$PEER" 2>&1) == *' S_'* ]]
}

# If the active node drops out of the cluster for a moment, Pacemaker promotes this node. DRBD refuses, and the agent
# retries until its timeout of 3 minutes, during which Pacemaker recovers from nothing. This ends the attempt once
# the peer's controller has answered twice.
end_futile_promotion() {
  if ! promotion_is_futile; then
    futile_promotion_seen=false
  elif ! $futile_promotion_seen; then
    futile_promotion_seen=true
  else
    log "$PEER is back in the cluster and still has the database; ending the attempt to promote $NODE"
    pkill -KILL -f "$PROMOTING_AGENT"
  fi
}
