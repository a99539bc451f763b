#!/bin/bash
# Injects or removes one fault of the matrix on a lab node: faults.sh FUNCTION [ARGUMENT...]
# A fault that can cut off SSH takes the number of seconds after which it removes itself.
set -eu
readonly DATA=/mnt/pgsql-data
readonly CLIENT_LINK=eth0 REPLICATION_LINK=eth2

in_background() {
  setsid -f bash -c "$1" </dev/null >/dev/null 2>&1
}

# Prints the process IDs of a daemon; "postgres" is the postmaster with all its children.
processes_of() {
  case $1 in
    futago-*) systemctl show --value --property MainPID "$1" | grep -vx 0 ;;
    pacemaker-*) pgrep -f "^[^ ]*/$1( |$)" ;;
    *) pgrep -x "$1" ;;
  esac
}

kill_daemon() {
  local pids
  pids=$(processes_of "$1")
  xargs kill -KILL <<<"$pids" || true
}

# A smart shutdown: open sessions continue, and new ones are rejected.
terminate_postmaster() {
  kill -TERM "$(head -n 1 "$DATA/data/postmaster.pid")"
}

freeze_daemon() {
  processes_of "$1" >/run/frozen
  xargs kill -STOP </run/frozen || true
}

thaw_daemon() {
  [ ! -e /run/frozen ] || xargs kill -CONT </run/frozen 2>/dev/null || true
  rm -f /run/frozen
}

link_of() {
  if [ "$1" = client ]; then echo "$CLIENT_LINK"; else echo "$REPLICATION_LINK"; fi
}

# Arguments: client or replication, percent, seconds.
lose_packets() {
  local link
  link=$(link_of "$1")
  in_background "sleep 1; tc qdisc add dev $link root netem loss $2%; sleep $3; tc qdisc del dev $link root"
}

# Arguments: client or replication, seconds.
lose_carrier() {
  local link
  link=$(link_of "$1")
  in_background "routes=\$(ip route show default dev $link); sleep 1; ip link set $link down; sleep $2
    ip link set $link up; [ -z \"\$routes\" ] || ip route replace \$routes dev $link"
}

map_data_disk() {
  dmsetup load data --table "0 $(blockdev --getsz /dev/mapper/data) $1"
  dmsetup resume --nolockfs data
}

fail_data_disk() {
  map_data_disk error
}

# As an administrator does after a transient error.
reattach_data_disk() {
  map_data_disk 'linear /dev/vdb 0'
  [[ $(drbdadm dstate pgsql) != Diskless/* ]] || drbdadm attach pgsql
}

hang_data_disk() {
  dmsetup suspend --nolockfs data
}

resume_data_disk() {
  dmsetup resume data
}

# Fills the disk as PostgreSQL's user, then makes the server need more WAL than it has. The session starts first,
# because a full disk can reject new ones.
fill_data_disk() {
  cd /
  runuser -u postgres -- psql -Xq -c "\\! cat /dev/zero >$DATA/data/filler" \
    -c "SELECT count(pg_logical_emit_message(false, 'x', repeat('x', 1000000))) FROM generate_series(1, 2000)" \
    2>/dev/null || true
}

free_data_disk() {
  rm "$DATA/data/filler"
}

# A loop device keeps the file system busy without any process that could be killed. Standby mode, which ends with
# the next reboot, then makes Pacemaker try to unmount it.
block_unmount() {
  truncate -s 1M "$DATA/held"
  losetup --find "$DATA/held"
  rm "$DATA/held"
  crm_attribute --node "$(uname -n)" --name standby --update on --lifetime reboot
}

# EXT4_IOC_SHUTDOWN: from now on every access to the system disk fails.
fail_system_disk() {
  sync
  in_background "sleep 1; perl -e '\$how = pack(q(L), 2); sysopen(F, q(/), 0); ioctl(F, 0x8004587D, \$how)'"
}

hang_system_disk() {
  in_background "sleep 1; fsfreeze --freeze /; sleep $1; fsfreeze --unfreeze /"
}

fill_system_disk() {
  local size
  for size in 1G 64M 1M 4K; do
    while fallocate -l "$size" "$(mktemp /filler.XXXXXX 2>/dev/null)" 2>/dev/null; do :; done
  done
}

free_system_disk() {
  rm -f /filler.*
}

oom_kills() {
  sed -n 's/^oom_kill //p' /proc/vmstat
}

# A process takes all memory, is killed by the kernel, and starts again.
exhaust_memory() {
  oom_kills >/run/oom-kills
  systemd-run --quiet --collect --unit memory-hog --property Restart=always --property RestartSec=2 python3 -c '
import mmap
flags = mmap.MAP_PRIVATE | mmap.MAP_POPULATE
chunks = []
while True:
    chunks.append(mmap.mmap(-1, 16 << 20, flags=flags))'
}

# Fails if memory never ran out.
free_memory() {
  local deadline=$((SECONDS + 180))
  while (($(oom_kills) == $(cat /run/oom-kills) && SECONDS < deadline)); do sleep 1; done
  systemctl stop memory-hog
  (($(oom_kills) > $(cat /run/oom-kills)))
}

# Arguments: what is compared, the actual value, the expected value.
require_equal() {
  [ "$2" = "$3" ] || { echo "$1: expected $3, found $2" >&2; return 1; }
}

pacemaker_and_postmaster() {
  systemctl show --value --property MainPID pacemaker
  head -n 1 "$DATA/data/postmaster.pid"
}

# One backend sorts in memory until the kernel kills it.
start_huge_query() {
  pacemaker_and_postmaster >/run/huge-query.survivors
  in_background "cd /; runuser -u postgres -- psql -XAtq -c 'SELECT pg_backend_pid()' -c \"SET work_mem = '1TB'\" \
    -c \"SELECT repeat(generate_series(1, 100000000)::text, 10000) ORDER BY 1\" >/run/huge-query.backend"
}

# Fails unless the kernel has killed that backend, and Pacemaker and the postmaster have survived.
await_recovery_in_place() {
  local deadline=$((SECONDS + 180))
  until dmesg | grep -q "Killed process $(head -n 1 /run/huge-query.backend) (postgres)" && pg_isready -q; do
    ((SECONDS < deadline)) || { echo "The backend was not killed, or PostgreSQL has not recovered" >&2; return 1; }
    sleep 1
  done
  require_equal "Pacemaker's state" "$(systemctl is-active pacemaker)" active
  require_equal "PIDs of Pacemaker and the postmaster" "$(pacemaker_and_postmaster)" "$(cat /run/huge-query.survivors)"
  # Without a memory cgroup, systemd would not have noticed the kill.
  require_equal OOMPolicy "$(systemctl show --value --property OOMPolicy pacemaker)" continue
  require_equal "The postmaster's oom_score_adj" "$(cat "/proc/$(head -n 1 "$DATA/data/postmaster.pid")/oom_score_adj")" -900
  require_equal "A child's oom_score_adj" "$(cat "/proc/$(pgrep -fo '^postgres: .*checkpointer')/oom_score_adj")" 0
}

# Takes the connections that are reserved for superusers too.
exhaust_connections() {
  in_background "cd /; timeout $1 runuser -u postgres -- python3 -c '
import socket, struct, time
startup = struct.pack(\">I\", 196608) + b\"user\0postgres\0\0\"
sessions = []
for _ in range(110):
    sessions.append(socket.socket(socket.AF_UNIX))
    sessions[-1].connect(\"/run/postgresql/.s.PGSQL.5432\")
    sessions[-1].sendall(struct.pack(\">I\", len(startup) + 4) + startup)
    sessions[-1].recv(1)
time.sleep($1)'"
}

shift_clock() {
  date --set "$1 hours" >/dev/null
}

reboot_cleanly() {
  in_background 'sleep 1; systemctl reboot'
}

"$@"
