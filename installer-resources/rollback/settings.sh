# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
readonly FIRST_NODE='{{firstNode}}' SECOND_NODE='{{secondNode}}'
readonly RESOURCE='{{resource}}' DEVICE='{{device}}' MINOR='{{minor}}' MOUNT='{{mount}}'
readonly RUN_DIRECTORY=/run/futago-rollback STATE_DIRECTORY=/var/lib/futago-rollback
readonly DISK_PROGRAM='{{diskProgram}}'
