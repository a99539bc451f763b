# shellcheck shell=bash
# Records every attempt at a part, in a file with the part's name. An attempt adds one line when it starts, and one when
# it ends: the digest of its inputs, the result, the seconds, the time, the commit, and the directory of the logs.

readonly RECORDS=${FUTAGO_CI_RECORDS:-${XDG_CACHE_HOME:-$HOME/.cache}/futago/ci}/${0##*/}
declare -A unrecorded=()

# always PART: the part runs even if it has passed before.
always() {
  unrecorded[$1]=true
}

# record PART DIGEST started|passed|FAILED|OUTDATED SECONDS
record() {
  mkdir -p "$RECORDS"
  echo "$2 $3 $4 $(date -u +%FT%TZ) $(git describe --always --dirty) ${logs:?}" >>"$RECORDS/$1"
}

# records_of PART DIGEST: prints the lines about these inputs without the digest, oldest first.
records_of() {
  [ ! -e "$RECORDS/$1" ] || sed -n "s/^$2 //p" "$RECORDS/$1"
}

# recorded_seconds PART DIGEST: prints how long the last attempt took. Fails unless it has passed.
recorded_seconds() {
  [[ ! -v unrecorded[$1] && $(records_of "$1" "$2" | tail -n 1) =~ ^passed\ ([0-9]+) ]] && echo "${BASH_REMATCH[1]}"
}

# bad_attempts PART DIGEST: prints how many attempts have failed or never ended, or nothing if there were none.
bad_attempts() {
  records_of "$1" "$2" | awk '{ count[$1]++ } END {
    unfinished = 2 * count["started"] - NR
    if (count["FAILED"] || unfinished) {
      printf "attempts: %d, failed: %d, unfinished: %d\n", count["started"], count["FAILED"], unfinished
    }
  }'
}
