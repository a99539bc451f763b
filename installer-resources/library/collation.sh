# shellcheck shell=bash
# shellcheck disable=SC2034 # The resource agent, the upgrade and the restore use it.
# Written by Futago, the same on both nodes. To undo: futago remove.
# Records which libraries have sorted the indexes.

# In the data directory, once "futago upgrade --os" has begun: the output of collation_versions. A missing line means
# that the version is unknown.
readonly COLLATION_RECORD=futago-collations

# The WAL does not carry that file, so the resource agent keeps a copy in the catalog. After a recovery, the copy names
# the libraries as of the recovery target. No dump contains this comment.
readonly WRITE_COLLATION_COPY="COMMENT ON TABLESPACE pg_global IS :'record'"
readonly READ_COLLATION_COPY="SELECT shobj_description(oid, 'pg_tablespace') FROM pg_tablespace WHERE spcname = 'pg_global'"

# collation_versions PROGRAMS: prints one line for each library that the server in that directory uses.
collation_versions() {
  local libc libraries
  libc=$(getconf GNU_LIBC_VERSION) && libraries=$(ldd "$1/postgres") || return
  [[ $libraries =~ libicuuc\.so\.([0-9]+) ]]
  printf 'libc %s\nicu %s\n' "${libc##* }" "${BASH_REMATCH[1]:-none}"
}
