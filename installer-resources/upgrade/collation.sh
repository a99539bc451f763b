# shellcheck shell=bash
# shellcheck disable=SC2034 # The resource agent and the upgrade's program use these names.
# Written by Futago, the same on both nodes. To undo: futago remove.
# Records which libraries have sorted the indexes.

# On the data disk. It exists once "futago upgrade --os" has begun, and stays because of the older backups.
readonly COLLATION_WATCH=futago-check-collations
# In the data directory, and so in every backup: the output of collation_versions. A missing line means "unknown".
readonly COLLATION_RECORD=futago-collations

# collation_versions PROGRAMS: prints one line for each library that the server in that directory uses.
collation_versions() {
  local libc libraries
  libc=$(getconf GNU_LIBC_VERSION) && libraries=$(ldd "$1/postgres") || return
  [[ $libraries =~ libicuuc\.so\.([0-9]+) ]]
  printf 'libc %s\nicu %s\n' "${libc##* }" "${BASH_REMATCH[1]:-none}"
}
