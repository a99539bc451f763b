#!/bin/bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Detects a data disk that has gone back in time, as it does when a virtual machine is restored from a snapshot.
# DRBD cannot see that, because its generation identifiers do not change while the nodes are connected.
# The active node therefore keeps advancing a stamp on the disk, and the nodes compare their stamps:
#   futago-rollback watch                   the service
#   futago-rollback before-attach DISK      called by the drbdmeta wrapper
#   futago-rollback before-resync-source    DRBD's handlers
#   futago-rollback before-resync-target
#   futago-rollback is-older                called by DRBD's fence-peer handler
#   futago-rollback keep|discard|connect    called by "futago repair"
# shellcheck source-path=SCRIPTDIR
set -u -o pipefail
umask 077
readonly PARTS=/usr/local/lib/futago-rollback
# shellcheck source=../library/cluster.sh
. "$PARTS/cluster.sh"
# shellcheck source=../library/clock.sh
. "$PARTS/clock.sh"
# shellcheck source=../library/drbd.sh
. "$PARTS/drbd.sh"
# shellcheck source=../library/data-file.sh
. "$PARTS/data-file.sh"
. "$PARTS/settings.sh"
. "$PARTS/node.sh"
. "$PARTS/stamp.sh"
. "$PARTS/metadata.sh"
. "$PARTS/copy.sh"
. "$PARTS/peer.sh"
. "$PARTS/gates.sh"
. "$PARTS/resolve.sh"
. "$PARTS/watch.sh"
export LC_ALL=C TMPDIR=$RUN_DIRECTORY PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin

cd / && mkdir -p "$RUN_DIRECTORY" || exit
case ${1:-} in
  watch) watch ;;
  before-attach) before_attach "$2" ;;
  before-resync-source) before_resync ;;
  before-resync-target) peer_has_just_compared || before_resync ;;
  is-older) is_older_than_last_question ;;
  keep) keep_copy ;;
  discard) while_detached mark_as_blank ;;
  connect) connect ;;
  *)
    echo "Usage: $0 watch|before-attach DISK|before-resync-source|before-resync-target|is-older|keep|discard|connect" >&2
    exit 2
    ;;
esac
