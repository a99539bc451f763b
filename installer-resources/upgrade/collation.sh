# shellcheck shell=bash
# shellcheck disable=SC2034 # The resource agent and the upgrade's program use it.
# Written by Futago, the same on both nodes. To undo: futago remove.
# Records which libraries have sorted the indexes.

# In the data directory, once "futago upgrade --os" has begun: the output of collation_versions. A missing line means
# that the version is unknown.
readonly COLLATION_RECORD=futago-collations

# collation_versions PROGRAMS: prints one line for each library that the server in that directory uses.
collation_versions() {
  local libc libraries
  libc=$(getconf GNU_LIBC_VERSION) && libraries=$(ldd "$1/postgres") || return
  [[ $libraries =~ libicuuc\.so\.([0-9]+) ]]
  printf 'libc %s\nicu %s\n' "${libc##* }" "${BASH_REMATCH[1]:-none}"
}
