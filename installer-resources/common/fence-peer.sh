#!/bin/sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# For a cluster without a witness. DRBD has lost the other node. Until this says what became of it, nothing is written here.
{{takeNodeName}}
if [ "$node" = {{one}} ]; then other={{two}} address={{twoAddress}}; else other={{one}} address={{oneAddress}}; fi
# DRBD 9's handler needs temporary files, also when the system disk is full.
export TMPDIR=/run

{{#nine}}
is_disconnected() { drbdsetup status "$DRBD_RESOURCE" | grep connection: | grep -qv connection:Connected; }
serves_alone() { drbdsetup status "$DRBD_RESOURCE" | head -n 1 | grep -q role:Primary && is_disconnected; }
{{/nine}}
{{^nine}}
# The file also lists the owner's other devices. Argument: a pattern.
device_is() { grep -q "^ *{{minor}}: cs:.* $1" /proc/drbd; }
serves_alone() { device_is ro:Primary/Unknown; }
{{/nine}}
# The time of day is often stepped just after a virtual machine resumes.
uptime_seconds() { cut -d . -f 1 /proc/uptime; }
# Argument: a node.
constraint_names() { cibadmin --query --scope constraints | grep drbd-fence-by-handler | grep -q "value=\"$1\""; }

one_cluster() {
  timeout 5 crmadmin -S "$other" 2>&1 | grep -q ok || return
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
# It may just have woken, and its network a moment later. One that is to take over has listened for a while already.
serves_alone && hurry= || hurry="timeout 0.5"
until=$(($(uptime_seconds) + {{waitSeconds}}))
# With fencing, Pacemaker promotes a node only when its peer is known to be down. If that one answers, it is booting.
if ! serves_alone && [ "$(timeout 5 crm_attribute --name stonith-enabled --query --quiet)" = true ]; then until=0; fi
while [ "$(uptime_seconds)" -lt "$until" ] && other_answers && ! one_cluster; do sleep 1; done
outdate_other
if [ $status != 4 ] && [ "$(crm_node -q)" = 0 ]; then reboot_if_serving; fi
exit $status
