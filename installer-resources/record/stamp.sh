# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# The record's stamp: a counter on the data disk, which the active node raises and reports every few seconds. A disk
# whose stamp is below the recorded one lacks an acknowledged write. The file also has a random ID, so that the record
# of an earlier database is not applied to a new one. futago-rollback keeps a separate stamp, which stands still while
# a node is alone, so that the nodes can still detect a rollback that the witness has missed.

readonly STAMP_FILE=futago-record-stamp
readonly STAMP_PATTERN='^([0-9a-f]{16}) +(0|[1-9][0-9]{0,17})$'
# A forced claim continues from the next multiple of this, which the abandoned copy would need a century to reach.
readonly FORCED_STEP=1000000000

# Sets data and stamp. Argument: the file's first line.
parse_stamp() {
  data=none stamp=0
  [[ ! $1 =~ $STAMP_PATTERN ]] || data=${BASH_REMATCH[1]} stamp=${BASH_REMATCH[2]}
}

# Works while DRBD is suspended or Secondary. Fails if the disk cannot be read.
read_stamp_on_disk() {
  local line
  line=$(read_data_file "$STAMP_FILE" "$(backing_disk)") && parse_stamp "$line"
}

read_mounted_stamp() {
  local line=
  [ ! -e "$MOUNT/$STAMP_FILE" ] || read -r line <"$MOUNT/$STAMP_FILE"
  parse_stamp "$line"
}

# Returns once the stamp is on every disk that DRBD is using. Argument: the stamp.
write_stamp() {
  local line id=$data
  [ "$data" != none ] || id=$(od --address-radix=n --format=x8 --read-bytes=8 /dev/urandom | tr -d ' ')
  printf -v line '%s %18d' "$id" "$1"
  if [ "$data" = none ]; then
    create_data_file "$STAMP_FILE" "$line
Do not change or delete this file. Futago uses it to tell whether this disk has the current data." &&
      read_stamp_on_disk && [ "$data" = "$id" ] || return
  fi
  overwrite_data_file "$STAMP_FILE" 0 "$line" && stamp=$1
}
