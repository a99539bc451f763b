# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
readonly FIRST_NODE='{{firstNode}}' SECOND_NODE='{{secondNode}}'
readonly RESOURCE='{{resource}}' DEVICE='{{device}}' MINOR='{{minor}}' MOUNT='{{mount}}'
readonly DISK_PROGRAM='{{diskProgram}}'
readonly RUN_DIRECTORY=/run/futago-record STATE_DIRECTORY=/var/lib/futago-record KEY_DIRECTORY=/etc/futago-record
readonly WITNESS='{{witness}}' WITNESS_PORT='{{witnessPort}}' WITNESS_USER=futago-record
# "accept-new" for a witness that Futago cannot log in to, and otherwise "yes".
readonly HOST_KEY_CHECKING='{{hostKeyChecking}}'
