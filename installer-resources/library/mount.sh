# shellcheck shell=bash disable=SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# For the jobs that work on the data directory, whichever device holds it. Needs mount.

is_mounted() {
  [[ $(</proc/mounts) == *" $mount "* ]]
}
