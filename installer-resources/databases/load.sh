# shellcheck shell=sh
# Prints the node's memory, and two samples of its counters for the processors and the data disk, as JSON.
# Argument: the mount point of the data disk.
counters=/sys/dev/block/$(mountpoint -d "$1")/stat

sample() {
  read -r _ user nice system idle iowait irq softirq steal _ </proc/stat || exit
  disk=null
  [ ! -r "$counters" ] || read -r _ _ _ _ _ _ _ _ _ disk _ <"$counters"
  printf '{"kind":"sample","busyTicks":%s,"idleTicks":%s,"diskMillis":%s}\n' \
    $((user + nice + system + irq + softirq + steal)) $((idle + iowait)) "$disk"
}

while read -r name size _; do
  case $name in MemTotal:) total=$size ;; MemAvailable:) available=$size ;; esac
done </proc/meminfo
printf '{"kind":"node","processors":%s,"totalKib":%s,"availableKib":%s}\n' "$(nproc)" "$total" "$available"
sample
sleep 0.5
sample
