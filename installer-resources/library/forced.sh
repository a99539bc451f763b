# shellcheck shell=bash disable=SC2034,SC2154
# Written by Futago, the same on both nodes. To undo: futago remove.
# The owner's choice of this node's copy, by "futago serve-old-data" or "futago repair". Needs clock.sh.

# Holds the uptime of the choice, and then anything else. It is renamed when the choice has taken effect.
readonly FORCED=/run/futago-forced
# A command that was interrupted must not decide a later failover.
readonly FORCED_SECONDS=600

is_forced() {
  local chosen_at
  { read -r chosen_at _ <"$FORCED"; } 2>/dev/null && ! has_passed $((chosen_at + FORCED_SECONDS))
}

# The new name tells futago-alert that data might have been lost.
end_choice() {
  [ ! -e "$FORCED" ] || mv -f "$FORCED" "$FORCED.used"
}
