#!/bin/sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# Both disks are up to date. The stock handler removes the constraint, or rewrites it if the link has failed again.
{{takeNodeName}}
# DRBD 9's handler needs temporary files, also when the system disk is full.
export TMPDIR=/run
exec {{unfencePeer}}
