# shellcheck shell=bash disable=SC2034
# Written by Futago, the same on both nodes. To undo: futago remove.
# What the library needs to know from cluster.json. A program loads this file before its own settings.
# Nothing is read-only, because futago-storage loads both the files that were sent along and the installed ones.
FIRST_NODE='{{firstNode}}' SECOND_NODE='{{secondNode}}'
RESOURCE='{{resource}}' DEVICE='{{device}}' MINOR='{{minor}}' MOUNT='{{mount}}'
DISK_PROGRAM='{{diskProgram}}'
NODE='' PEER=''

{{nodeNames}}
