#!/bin/bash
# Written by Futago. To undo: futago remove.
# Keeps a cluster's record of which nodes hold the current data. sshd runs this as the forced command of the nodes'
# keys, with the record's file as its argument. The requests are:
#   read
#   stop                               like read, and notes that the owner has stopped the cluster, until the next change
#   change EPOCH HOLDERS DATA STAMP    replaces the record and raises its epoch, if that is still EPOCH
# The answer is "changed" or "unchanged", and then EPOCH HOLDERS DATA STAMP.
set -eu
umask 077
export LC_ALL=C PATH=/usr/bin:/bin
readonly FILE=$1 FORMAT_VERSION=1 BLANK='0 - - 0'
readonly NUMBER='(0|[1-9][0-9]{0,17})'
readonly RECORD_PATTERN="$NUMBER ([A-Za-z0-9._,-]{1,255} [0-9a-f]{16} $NUMBER)"
# The file is one sector, which a power cut cannot tear. An overwrite in place also works on a full disk.
readonly SECTOR_BYTES=512

request=${SSH_ORIGINAL_COMMAND:-}
if [[ $request =~ ^change\ $RECORD_PATTERN$ ]]; then
  expected_epoch=${BASH_REMATCH[1]} wanted=${BASH_REMATCH[2]}
elif [ "$request" = read ]; then
  expected_epoch=
elif [ "$request" = stop ]; then
  expected_epoch=
  : >"$FILE.stopped"
else
  echo 'The request must be "read", "stop", or "change EPOCH HOLDERS DATA STAMP".' >&2
  exit 2
fi

exec 9<>"$FILE"
flock --wait 5 9 || { echo "$FILE stays locked. The disk might be hung." >&2 && exit 1; }
stored=$(head -c "$SECTOR_BYTES" "$FILE")
record=$BLANK outcome=unchanged
[[ ! $stored =~ ^$FORMAT_VERSION\ ($RECORD_PATTERN)\ *$ ]] || record=${BASH_REMATCH[1]}
[ "$expected_epoch" != "${record%% *}" ] || record="$((expected_epoch + 1)) $wanted" outcome=changed

# An unchanged record is written too, so that every answer proves that a claim could be stored. A full fsync would
# wait for the journal, and so for the data of a backup.
printf '%-*s\n' $((SECTOR_BYTES - 1)) "$FORMAT_VERSION $record" |
  dd of="$FILE" bs="$SECTOR_BYTES" iflag=fullblock conv=notrunc,fdatasync status=none
[ -n "$stored" ] || sync -d "${FILE%/*}"
[[ $outcome != changed || ! -e $FILE.stopped ]] || rm -f "$FILE.stopped" || :
echo "$outcome $record"
