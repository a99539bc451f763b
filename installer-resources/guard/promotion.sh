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

record_grants_nothing() {
  grep -Eqs '^(away|blank|unreadable) ' "$RECORD_STANDING"
}

drbd_refuses_promotion() {
  [ "$role" = Secondary ] || return
  if [ "$connection" = Connected ]; then [ "$peer_role" = Primary ]; else record_grants_nothing; fi
}

promotion_is_futile() {
  drbd_refuses_promotion && pgrep -f "$PROMOTING_AGENT" >/dev/null &&
    [[ $(pacemaker crmadmin --status "$PEER" 2>&1) == *' S_'* ]]
}

# If the active node drops out of the cluster, Pacemaker promotes this node. While DRBD refuses, the agent retries until
# its timeout of 3 minutes, during which Pacemaker recovers from nothing. This ends the attempt once the peer's
# controller has answered twice.
end_futile_promotion() {
  if ! promotion_is_futile; then
    futile_promotion_seen=false
  elif ! $futile_promotion_seen; then
    futile_promotion_seen=true
  else
    log "$PEER is back in the cluster, and DRBD refuses to promote $NODE; ending the attempt"
    pkill -KILL -f "$PROMOTING_AGENT"
  fi
}
