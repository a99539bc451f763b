#!/bin/sh
# Written by Futago, the same on both nodes. To undo: futago remove.
# DRBD has lost the other node. It writes nothing until the record on the witness has decided which node continues.
exec /usr/local/sbin/futago-record fence-peer
