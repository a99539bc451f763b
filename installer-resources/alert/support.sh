# shellcheck shell=bash disable=SC2154
# Written by Futago. To undo: futago remove.
# When software stops getting security fixes.

readonly SUPPORT_WARNING_SECONDS=$((183 * DAY))
# shellcheck disable=SC2190 # The template fills in both the keys and the values.
declare -grA LAST_SUPPORTED_DAYS=({{#support}}
  {{.}}{{/support}}
)

# Prints the operating system's name as that table has it.
system_name() (
  # shellcheck source=/dev/null
  . /etc/os-release || exit
  if [[ ${PLATFORM_ID:-} == platform:el* ]]; then
    echo "Enterprise Linux ${PLATFORM_ID#*:el}"
  else
    echo "${ID^} ${VERSION_ID:-}"
  fi
)

# ending_support PRODUCT: prints the last day of its support, if that is near or has passed.
ending_support() {
  local day=${LAST_SUPPORTED_DAYS[${1:--}]:-}
  [ -n "$day" ] && (($(date -ud "$day" +%s) - now < SUPPORT_WARNING_SECONDS)) && echo "$day"
}
