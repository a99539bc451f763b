# shellcheck shell=sh
# Prints the part $1 of a diagnostic bundle, and changes nothing. It must print no secret and no row data, so it reads
# neither the CIB, nor DRBD's resource file, nor a log file that PostgreSQL writes to.

part_system() {
  grep -hs '^PRETTY_NAME=' /etc/os-release || cat /etc/redhat-release
  uname -rm
  systemd-detect-virt
  date -u
  uptime
  nproc
  free -m
}

part_packages() {
  { dpkg-query -W || rpm -qa; } 2>/dev/null |
    grep -E '^(corosync|crmsh|(kmod-)?drbd|fence-agents|g?libc[6-]|heartbeat|pacemaker|pcs|pgbackrest|postgresql|resource-agents|sbd)'
}

part_disks() {
  lsblk -i -o KNAME,TYPE,SIZE,RO,FSTYPE
  df --local -h --output=fstype,size,avail,pcent,ipcent,target
}

part_drbd() {
  cat /proc/drbd && drbdsetup status --verbose --statistics
}

part_corosync() {
  corosync-quorumtool -s
  corosync-cfgtool -s
  [ ! -d /run/futago-record ] || tail /run/futago-record/status /run/futago-record/witness-error
}

part_services() {
  systemctl show -p Id,ActiveState,SubState,Result,NRestarts 'futago-*' 'corosync*' pacemaker.service sbd.service |
    awk -v RS= '{ gsub(/\n/, " "); print }'
}

# A node that was fenced has the cause in the log of its previous boot.
part_kernel() {
  { journalctl -q -o short-iso --no-hostname -n 20000 _TRANSPORT=kernel | grep . || dmesg; } |
    grep -E 'drbd|I/O error|EXT4-fs|XFS \(|Out of memory|blocked for more than|watchdog|Link is (Up|Down)' | tail -n 200
}

# The journal knows the sender of each entry, and "--output=short-iso" indents an entry's further lines.
# After its result, an entry of Pacemaker can quote PostgreSQL.
part_cluster_log() {
  journalctl -q -o short-iso --no-hostname -n 300 -t corosync -t corosync-qdevice -t corosync-qnetd -t sbd \
    -t futago-guard -t futago-record -t futago-rollback -t futago-tunnel -t futago-fence-peer -t futago-disk
  topics='Result of|Node|Cluster node|Peer|Quorum|Requesting|Operation .(reboot|off).|We were allegedly'
  journalctl -q -o short-iso --no-hostname -n 5000 -t pacemaker-controld -t pacemaker-fenced -t pacemaker-schedulerd |
    grep -oE "^[0-9][^ ]* [^ ]* +[a-z]+: ($topics) [^:]*(: [A-Za-z0-9 ]*)?" | tail -n 200
}

part_denials() {
  getenforce 2>/dev/null || echo 'SELinux is not installed'
  { tail -n 20000 /var/log/audit/audit.log; dmesg; } 2>/dev/null | grep -E 'avc: +denied|apparmor="DENIED"' | tail -n 50
}

export LC_ALL=C
"part_$1" 2>&1
