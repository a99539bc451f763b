#!/bin/sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# DRBD has lost the other node. Until this says what became of it, nothing is written here.
# The stock handler takes the host name for the node's name. If they differ, it gets a host name of its own.
{ read -r node </usr/local/lib/futago/node-name; } 2>/dev/null || node=$(uname -n)
[ "$(uname -n)" = "$node" ] || exec unshare --uts sh -c 'echo "$1" >/proc/sys/kernel/hostname && exec "$0"' "$0" "$node"
{{#nine}}
[ -z "$DRBD_MY_NODE_ID" ] || export "DRBD_NODE_ID_$DRBD_MY_NODE_ID=$node"
{{/nine}}
if [ "$node" = {{one}} ]; then other={{two}} address={{twoAddress}}; else other={{one}} address={{oneAddress}}; fi
# Perhaps it was this node that was silent, as a virtual machine is while a snapshot is made, and the other one has
# taken over. Where that one answers, Pacemaker has to hear of it first.
one_cluster() {
  timeout 5 crmadmin -S "$other" 2>&1 | grep -q ok || return
  controller=$(timeout 5 crmadmin -D 2>/dev/null | sed -n 's/^Designated Controller is: *\([^ ]*\).*/\1/p')
  [ -n "$controller" ] && timeout 5 crmadmin -S "$controller" 2>&1 | grep -Eq 'S_(IDLE|POLICY_ENGINE|TRANSITION_ENGINE)'
}
{{#nine}}
serves_alone() {
  drbdsetup status "$DRBD_RESOURCE" | head -n 1 | grep -q role:Primary &&
    drbdsetup status "$DRBD_RESOURCE" | grep connection: | grep -qv connection:Connected
}
{{/nine}}
{{^nine}}
serves_alone() { grep -q ro:Primary/Unknown /proc/drbd; }
{{/nine}}
# The time of day is often stepped just after a virtual machine resumes.
uptime_seconds() { cut -d . -f 1 /proc/uptime; }
# It may just have woken, and its network a moment later. One that is to take over has listened for 3 s already.
serves_alone && hurry= || hurry="timeout 0.5"
until=$(($(uptime_seconds) + 30))
# With fencing, Pacemaker promotes a node only when its peer is known to be down. If that one answers, it is booting.
if ! serves_alone && [ "$(timeout 5 crm_attribute --name stonith-enabled --query --quiet)" = true ]; then until=0; fi
# A firewall might block ping, but a node that has taken over accepts clients.
other_answers() {
  {
    $hurry ping -c 1 -i 0.2 -w 1 "$address" >/dev/null && echo yes &
    ${hurry:-timeout 1} bash -c ": </dev/tcp/$address/{{port}}" && echo yes
    wait
  } 2>/dev/null | grep -q yes
}
while [ "$(uptime_seconds)" -lt "$until" ] && other_answers && ! one_cluster; do sleep 1; done
# A machine that was restored with its memory must not go on with its old data. After a reboot, it copies the peer's.
if [ -d /run/futago-rollback ] && serves_alone && timeout -s KILL 5 /usr/local/sbin/futago-rollback is-older; then
  echo b >/proc/sysrq-trigger
  exit 1
fi
{{#witnessAndFencing}}
# While this node has the witness's vote, the other one has no quorum and can neither fence nor take over. The fence
# device then gets 10 s instead of 90 s. Pacemaker learns of the membership and of the vote together, so the order matters.
other_has_left() { [ "$(echo $(timeout 5 crm_node -p))" = "$node" ]; }
fencing_timeout=90
if serves_alone; then
  until=$(($(uptime_seconds) + 30))
  until other_has_left || timeout 1 crmadmin -S "$other" 2>&1 | grep -q ok || [ "$(uptime_seconds)" -ge "$until" ]; do sleep 0.2; done
  if other_has_left && [ "$(crm_node -q)" = 1 ] && corosync-quorumtool -s | grep -q '^ *0  *1  *Qdevice'; then
    fencing_timeout=10
  fi
fi
{{/witnessAndFencing}}
# Where two parts of a cluster have met, Pacemaker may have lost who is fit to be promoted.
attrd_updater --refresh
# Forbids Pacemaker to promote the other node: 3, 4, 5 and 7 say that it will not serve.
{{fencePeer}}{{#witnessAndFencing}} --timeout=$fencing_timeout{{/witnessAndFencing}}
status=$?
other_serves() { cibadmin --query --scope constraints | grep drbd-fence-by-handler | grep -q "value=\"$other\""; }
without_quorum() { [ $status != 4 ] && [ "$(crm_node -q)" = 0 ]; }
# What only this node has must never be acknowledged: it ends at once, and comes back as the other one's copy.
if serves_alone && { without_quorum || case $status in [3457]) false ;; *) other_serves ;; esac; }; then
  echo b >/proc/sysrq-trigger
fi
exit $status
