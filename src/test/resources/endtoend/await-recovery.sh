# shellcheck shell=bash
# Prints "healthy", "split brain" or "recovering". It waits on the node, because frequent logins would slow the recovery.
# Needs record-is-settled.sh.
is_healthy() {
  grep -qs 'Primary.*UpToDate/UpToDate' /proc/drbd && record_is_settled &&
    cib=$(cibadmin --query) && [[ $cib != *drbd-fence-by-handler* ]] &&
    [ "$(grep -c 'name="master-drbd"' <<<"$cib")" = 2 ] &&
    ! corosync-cfgtool -s | grep -q disconnected && ! corosync-quorumtool -s | grep -q '^ *0  *0  *Qdevice' &&
    crm_mon -1 | grep -q 'pgsql).*Started' && timeout 5 crm_resource --wait
}

while ((SECONDS < 15)); do
  if [ -e /run/futago-split-brain ] && grep -q StandAlone /proc/drbd; then
    echo split brain
    exit
  elif is_healthy; then
    echo healthy
    exit
  fi
  sleep 2
done
echo recovering
