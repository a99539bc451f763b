# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# Describes a node's copy of the data in one word, and judges two descriptions.
# A description is KIND:CONFIRMED:LATEST:UUIDS:attached|detached. The kinds are:
#   blank        it has new metadata
#   partial      the target of an unfinished resynchronization
#   shared       all of its writes were also sent to the peer
#   changed      it has been writable without the peer
#   unreadable   its disk, its metadata or its stamp cannot be read

readonly COPY_PATTERN='(blank|partial|shared|changed|unreadable)(:(0|[1-9][0-9]{0,14})){2}:[0-9a-f,]*:(at|de)tached'

describe_copy() {
  local path kind stamp='' uuids=() attachment=detached
  read_drbd_state
  ! is_attached || attachment=attached
  path=${attaching_disk:-$(backing_disk)}
  if ! read_metadata "$path"; then
    kind=unreadable
  elif [ "${uuids[0]}" = "$BLANK_UUID" ]; then
    kind=blank
  elif ((!consistent)); then
    kind=partial stamp=$(stamp_on_disk "$path")
  elif ! stamp=$(stamp_on_disk "$path"); then
    kind=unreadable
  elif [ "${uuids[1]}" = "$NO_UUID" ]; then
    kind=shared
  else
    kind=changed
  fi
  stamp=${stamp:-0 0}
  local IFS=,
  echo "$kind:${stamp/ /:}:${uuids[*]}:$attachment"
}

# Argument: a description. The stamp only starts once both nodes run this program.
has_stamp() {
  [[ $1 =~ ^[a-z]+:[1-9] ]]
}

# Arguments: two descriptions. Succeeds if the first copy is being overwritten from the second one, which makes its
# stamp meaningless. DRBD 8.4 gives each resynchronization a UUID, and starts over if the target has an earlier one.
is_resync_target_of() {
  local kind own_uuids
  IFS=: read -r kind _ _ own_uuids _ <<<"$1"
  [ "$kind" = blank ] || [[ $kind == partial && $2 == *"${own_uuids%%,*}"* ]]
}

# Arguments: two descriptions. Succeeds if the first copy lacks a write that the second one knows to be on both disks.
# The second one must have been read first, because the stamp might be advancing.
has_forgotten_writes() {
  local present required
  IFS=: read -r _ _ present _ <<<"$1"
  IFS=: read -r _ required _ <<<"$2"
  ((present < required))
}

# Arguments: the older copy's node, its description, the newer copy's description.
judge_rollback() {
  older_node=$1
  IFS=: read -r _ _ data_time _ <<<"$2"
  if [[ $2 == changed:* || $3 == partial:* ]]; then verdict=conflict; else verdict=older; fi
}

# Arguments, in the order in which they were read: this node's copy, the peer's, and this node's again.
# Sets verdict to one of the following, and older_node and data_time for the last two:
#   ok           nothing contradicts DRBD's own judgment
#   unreadable   the peer has a stamp, but this node cannot read its own
#   older        one copy has gone back in time, and the other one can replace it
#   conflict     one copy has gone back in time, but replacing it could lose data
judge_copies() {
  local before=$1 peer=$2 after=$3
  verdict=ok older_node=- data_time=0
  if [[ $peer == unreadable:* ]] || is_resync_target_of "$peer" "$before $after" ||
    is_resync_target_of "$before" "$peer" || is_resync_target_of "$after" "$peer"; then
    return 0
  elif [[ $before == unreadable:* || $after == unreadable:* ]]; then
    ! has_stamp "$peer" || verdict=unreadable
  elif has_forgotten_writes "$after" "$peer"; then
    judge_rollback "$NODE" "$after" "$peer"
  elif has_forgotten_writes "$peer" "$before"; then
    judge_rollback "$PEER" "$peer" "$after"
  fi
}
