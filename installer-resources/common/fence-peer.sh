#!/bin/sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# DRBD has lost the other node. Until this says what became of it, nothing is written here.
{{takeNodeName}}
if [ "$node" = {{one}} ]; then other={{two}} address={{twoAddress}}; else other={{one}} address={{oneAddress}}; fi
vote=/usr/local/lib/futago-guard/vote.sh
answer_seconds=5
# DRBD 9's handler needs temporary files, also when the system disk is full.
export TMPDIR=/run

{{#nine}}
is_disconnected() { drbdsetup status "$DRBD_RESOURCE" | grep connection: | grep -qv connection:Connected; }
serves_alone() { drbdsetup status "$DRBD_RESOURCE" | head -n 1 | grep -q role:Primary && is_disconnected; }
looks_current() { drbdsetup status "$DRBD_RESOURCE" | grep -q ' disk:UpToDate'; }
{{/nine}}
{{^nine}}
# The file also lists the owner's other devices. Argument: a pattern.
device_is() { grep -q "^ *{{minor}}: cs:.* $1" /proc/drbd; }
is_disconnected() { device_is 'ro:[A-Za-z]*/Unknown'; }
serves_alone() { device_is ro:Primary/Unknown; }
looks_current() { device_is ds:UpToDate/; }
{{/nine}}
# The time of day is often stepped just after a virtual machine resumes.
uptime_seconds() { cut -d . -f 1 /proc/uptime; }
# Argument: a node.
constraint_names() { cibadmin --query --scope constraints | grep drbd-fence-by-handler | grep -q "value=\"$1\""; }

one_cluster() {
  timeout $answer_seconds crmadmin -S "$other" 2>&1 | grep -q ok || return
  controller=$(timeout 5 crmadmin -D 2>/dev/null | sed -n 's/^Designated Controller is: *\([^ ]*\).*/\1/p')
  [ -n "$controller" ] && timeout 5 crmadmin -S "$controller" 2>&1 | grep -Eq 'S_(IDLE|POLICY_ENGINE|TRANSITION_ENGINE)'
}

# What only this node has must never be acknowledged: it ends at once, and comes back as the other one's copy.
reboot_if_serving() {
  serves_alone || return 0
  echo b >/proc/sysrq-trigger
  exit 1
}

# Forbids Pacemaker to promote the other node, and sets status: 3, 4, 5 and 7 say that it will not serve.
outdate_other() {
  # A machine that was restored with its memory must not go on with its old data.
  if [ -d /run/futago-rollback ] && serves_alone && timeout -s KILL 5 /usr/local/sbin/futago-rollback is-older; then
    reboot_if_serving
  fi
  # Where two parts of a cluster have met, Pacemaker may have lost who is fit to be promoted.
  attrd_updater --refresh
  {{fencePeer}} "$@"
  status=$?
  case $status in [3457]) return ;; esac
  ! constraint_names "$other" || reboot_if_serving
  return 1
}

# A firewall might block ping, but a node that has taken over accepts clients.
other_answers() {
  {
    $hurry ping -c 1 -i 0.2 -w 1 "$address" >/dev/null && echo yes &
    ${hurry:-timeout 1} bash -c ": </dev/tcp/$address/{{port}}" && echo yes
    wait
  } 2>/dev/null | grep -q yes
}

# Perhaps it was this node that was silent, as a virtual machine is while a snapshot is made, and the other one has
# taken over. Where that one answers, Pacemaker has to hear of it first.
decide_without_witness() {
  # It may just have woken, and its network a moment later. One that is to take over has listened for a while already.
  serves_alone && hurry= || hurry="timeout 0.5"
  until=$(($(uptime_seconds) + {{waitSeconds}}))
  # With fencing, Pacemaker promotes a node only when its peer is known to be down. If that one answers, it is booting.
  if ! serves_alone && [ "$(timeout 5 crm_attribute --name stonith-enabled --query --quiet)" = true ]; then until=0; fi
  while [ "$(uptime_seconds)" -lt "$until" ] && other_answers && ! one_cluster; do sleep 1; done
  outdate_other
  if [ $status != 4 ] && [ "$(crm_node -q)" = 0 ]; then reboot_if_serving; fi
}

# Succeeds if the witness grants this node to write alone, or if the other node will learn of it. A member whose
# Pacemaker never answers cannot take over either. Sets verdict, see vote.sh. A pause does not count as waiting.
await_permission() {
  while is_disconnected; do
    began=$(uptime_seconds)
    verdict=$(bash -c ". $vote && print_verdict")
    case $verdict in granted) return 0 ;; refused) return 1 ;; esac
    answer_seconds=$((waited < 12 ? 1 + waited / 3 : 5))
    ! one_cluster || return 0
    [ $waited -lt {{waitSeconds}} ] || { [ "$verdict" = together ]; return; }
    sleep 0.2
    took=$(($(uptime_seconds) - began))
    waited=$((waited + (took < 6 ? took : 6)))
  done
  # DRBD has connected again, and no longer needs an answer.
  exit 1
}

# For status 6, DRBD marks its own disk as outdated.
refuse() {
  timeout 2 logger -t futago-fence-peer -p local0.warning "$node must not write alone: $other might have newer data"
  reboot_if_serving
  is_disconnected && exit 6
  exit 1
}

# When the nodes meet again, Pacemaker keeps the CIB with the higher version. That must be the one with the constraint.
raise_admin_epoch() {
  epoch=$(cibadmin --query --no-children | sed -n '1s/.* admin_epoch="\([0-9]*\)".*/\1/p')
  [ -z "$epoch" ] || cibadmin --modify --xml-text "<cib admin_epoch=\"$((epoch + 1))\"/>"
}

# The other node follows the same rule, so nothing waits for a fence device here. The permission is checked again
# after the constraint, because this node can be paused at any point.
decide_with_witness() {
  waited=0
  while await_permission || refuse; ! outdate_other --timeout=1; do
    # Pacemaker repeats a promotion, but nothing else would resume the writes of an active node.
    serves_alone || return
    sleep 1
  done
  await_permission || refuse
  if [ "$verdict" = granted ]; then
    # The stock handler also returns 5 without placing it, for a disk that is no longer up to date.
    ! constraint_names "$node" || raise_admin_epoch
  elif constraint_names "$other"; then
    refuse
  fi
}

# DRBD itself refuses a disk that does not look current. A standby that the constraint names has been chosen already,
# by the owner or because it has written alone.
if [ -e /run/futago-witness ] && looks_current && { serves_alone || ! constraint_names "$node"; }; then
  decide_with_witness
else
  decide_without_witness
fi
exit $status
