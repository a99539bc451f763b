# shellcheck shell=bash disable=SC2034
# Written by Futago, the same on both nodes. To undo: futago remove.
# Empty if DRBD is on a device.
readonly DISK_IMAGE='{{image}}'
readonly FULL_DISK_KIB='{{fullDiskKiB}}' TOLERATED_PAUSE_SECONDS='{{pause}}'
readonly VIRTUAL_IP='{{virtualIp}}' PREFIX='{{prefix}}' PORT='{{port}}'
# With a single network, a node that loses it leaves the cluster, and Pacemaker handles that.
readonly WATCH_NETWORK='{{watchNetwork}}'
readonly PING_GATEWAY='{{pingGateway}}' PING_TARGETS='{{pingTargets}}'
