# shellcheck shell=bash disable=SC2154
# Written by Futago. Extends the file system of a new cluster to the end of its disk.

# Such a cluster has never copied its disk, so the two disks are equal only as far as the file system reaches. The rest
# is filled with zeros through DRBD, and then added. The size of the file system is the only record of the progress, so
# either node can continue after any interruption.

# A whole flex group. Some kernels crash if an extension begins inside one.
UNIT_BYTES=$((2 << 30))
SMALLEST_PIECE=$((16 << 20)) LARGEST_PIECE=$((8 << 30))
# The peer might return at any moment, and its disk might be much slower.
LONE_PIECE=$((64 << 20))
# A commit might wait for a piece, and so does a switchover. On a slow node, a piece can take twice as long as the
# checks before it, or there would be hardly any progress.
PIECE_MILLIS=200
# A piece that took longer has waited for a hung disk or a lost peer.
LONGEST_REST_MILLIS=5000
# The file system is extended after this time or this amount, whichever comes first.
STEP_MILLIS=20000 LARGEST_STEP=$((64 << 30))

piece=$SMALLEST_PIECE

# Fails if the file system has errors, because Linux then refuses to extend it.
file_system_bytes() {
  local pattern='state: +clean[^ ].*Block count: +([0-9]+).*Block size: +([0-9]+)'
  [[ $(dumpe2fs -h "$DEVICE" 2>/dev/null) =~ $pattern ]] && echo $((BASH_REMATCH[1] * BASH_REMATCH[2]))
}

# The zeros that the standby misses would have to be copied to it later, and no failover is possible during a copy.
# So without it, space is added only if it is needed; await_growth holds a lock meanwhile.
may_extend() {
  read_drbd_state
  ! is_mirroring || return 0
  piece=$((piece < LONE_PIECE ? piece : LONE_PIECE))
  (($(stat -f -c '%a * 2 < %b' "$MOUNT"))) || ! flock --nonblock 5 5<"$MOUNT/$GROWING_NOTE"
}

# Zeros must never reach a file system that someone else is extending. Argument: its usable bytes when the step began.
is_unchanged() {
  pgrep --exact resize2fs >/dev/null
  (($? == 1)) && data_is_mounted && [ "$(total_bytes "$MOUNT")" = "$1" ]
}

# Each disk zeroes itself if it can guarantee the result, and Linux writes the zeros otherwise. Clients then get the
# disks for as long as that took. Arguments: the offset, the length, and when its checks began.
zero_piece() {
  local began ended millis allowed
  read_precise_uptime began
  # DRBD 8.4 punches no holes until it has met its peer.
  { $MAY_DEALLOCATE && fallocate --punch-hole --offset "$1" --length "$2" "$DEVICE" 2>/dev/null; } ||
    fallocate --zero-range --offset "$1" --length "$2" "$DEVICE" || return
  read_precise_uptime ended
  millis=$((ended - began)) allowed=$((2 * (began - $3)))
  ((allowed >= PIECE_MILLIS)) || allowed=$PIECE_MILLIS
  if ((millis > allowed && piece > SMALLEST_PIECE)); then
    piece=$((piece / 2))
  elif ((millis < allowed / 2 && piece < LARGEST_PIECE)); then
    piece=$((piece * 2))
  fi
  ((millis <= LONGEST_REST_MILLIS)) || millis=$LONGEST_REST_MILLIS
  printf -v millis '%d.%03d' $((millis / 1000)) $((millis % 1000))
  sleep "$millis"
}

# Arguments: the size of the file system, its usable bytes, and its final size.
extend_once() {
  local zeroed=$1 limit=$(($3 < $1 + LARGEST_STEP ? $3 : $1 + LARGEST_STEP)) began now length
  read_precise_uptime began
  while ((zeroed < limit)); do
    read_precise_uptime now
    ((now - began < STEP_MILLIS || zeroed - $1 < UNIT_BYTES)) || break
    may_extend || return
    length=$((piece < limit - zeroed ? piece : limit - zeroed))
    is_unchanged "$2" && zero_piece "$zeroed" "$length" "$now" || return
    zeroed=$((zeroed + length))
  done
  ((zeroed == $3)) || zeroed=$((zeroed / UNIT_BYTES * UNIT_BYTES))
  is_unchanged "$2" && resize2fs "$DEVICE" "$((zeroed >> 10))K" || return
  extended_to=$zeroed
}

finish_extension() (
  enter_data_disk && rm "$GROWING_NOTE" || exit
  [ ! -s "$RESERVE_FILE" ] || fallocate -l "$(reserve_bytes)" "$RESERVE_FILE"
)

# Ends at any obstacle, because the timer starts it again.
do_extend() {
  local final size usable extended_to=0
  exec 6>/run/futago-storage-extend.lock && flock --nonblock 6 && is_growing "$MOUNT" || return 0
  while final=$(($(device_sectors) * 512)); ((extended_to < final)); do
    # In this order, an extension in between counts as a change.
    usable=$(total_bytes "$MOUNT") && size=$(file_system_bytes) && ((size > usable)) || return 0
    extend_once "$size" "$usable" "$final" || return 0
  done
  finish_extension
}
