# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
readonly RUN_DIRECTORY=/run/futago-rollback STATE_DIRECTORY=/var/lib/futago-rollback
