# shellcheck shell=bash disable=SC1083,SC2034
# Written by Futago, from cluster.json. To undo: futago remove.
PG_BIN={{programs}}
PG_PORT={{port}}
# The data disk counts as full when fewer bytes than this are available to postgres.
FULL_BYTES={{full}}
# A disk image must keep the space that it has taken.
MAY_DEALLOCATE={{deallocates}}
RESYNC_KIB={{resyncKib}}
