#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# A record on the witness says which nodes hold the current data. A node may begin to write without its peer only
# after the record names it as the sole holder, or after the peer has promised not to take over.
#   futago-record watch        the service, which keeps the record and the promise up to date
#   futago-record fence-peer   DRBD's handler; it decides whether this node may write alone
#   futago-record admit        called by PostgreSQL's agent; it decides whether this copy may be started
#   futago-record stopped      tells the witness that the nodes might fall silent on purpose
#   futago-record show         prints the record, or why the witness does not answer
# shellcheck source-path=SCRIPTDIR
set -u -o pipefail
umask 077
readonly PARTS=/usr/local/lib/futago-record
. "$PARTS/settings.sh"
export LC_ALL=C TMPDIR=$RUN_DIRECTORY PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin
cd / && { [ -d "$RUN_DIRECTORY" ] || mkdir -p "$RUN_DIRECTORY"; } || exit

# shellcheck source=../library/node.sh
. "$PARTS/node.sh"
# shellcheck source=../library/clock.sh
. "$PARTS/clock.sh"
# shellcheck source=../library/drbd.sh
. "$PARTS/drbd.sh"
# shellcheck source=../library/data-file.sh
. "$PARTS/data-file.sh"
# shellcheck source=../library/forced.sh
. "$PARTS/forced.sh"
. "$PARTS/witness.sh"
. "$PARTS/stamp.sh"
. "$PARTS/rule.sh"
. "$PARTS/promise.sh"
. "$PARTS/gates.sh"
. "$PARTS/report.sh"
. "$PARTS/watch.sh"

case ${1:-} in
  watch) watch ;;
  fence-peer) fence_peer ;;
  admit) admit ;;
  stopped) ask_witness stop ;;
  show) show_record ;;
  *)
    echo "Usage: $0 watch|fence-peer|admit|stopped|show" >&2
    exit 2
    ;;
esac
