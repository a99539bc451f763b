# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# The uptime to a hundredth of a second, for comparisons with the time of day.

# Argument: the variable that gets the milliseconds.
read_precise_uptime() {
  local text
  read -r text _ </proc/uptime && printf -v "$1" %d $((10#${text/./} * 10))
}
