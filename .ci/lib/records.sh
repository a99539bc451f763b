# shellcheck shell=bash
# Remembers with which sources a part has passed. A part depends on every file that it does not name as irrelevant.

readonly RECORDS=${FUTAGO_CI_RECORDS:-${XDG_CACHE_HOME:-$HOME/.cache}/futago/ci}/${0##*/}
declare -A irrelevant_files=() unrecorded=()

# ignores PART PATHSPEC...: files that cannot change the part's result.
ignores() {
  irrelevant_files[$1]=$(printf ':(exclude)%s\n' "${@:2}")
}

# always PART: the part runs even if it has passed before.
always() {
  unrecorded[$1]=true
}

# sources_digest PART: covers the names, modes and contents in the working tree, including uncommitted files.
sources_digest() {
  local index=${logs:?}/index exclusions=() files
  [[ ! -v irrelevant_files[$1] ]] || mapfile -t exclusions <<<"${irrelevant_files[$1]}"
  GIT_INDEX_FILE=$index git add --all || return
  files=$(GIT_INDEX_FILE=$index git ls-files --stage -- . "${exclusions[@]}") || return
  sha256sum <<<"${FUTAGO_LAB_SUITE:-bookworm} $files" | cut -c 1-16
}

# recorded_seconds PART DIGEST: prints how long the pass took. Fails if there was none.
recorded_seconds() {
  [[ ! -v unrecorded[$1] ]] && cat "$RECORDS/$1-$2" 2>/dev/null
}

# record_pass PART DIGEST SECONDS
record_pass() {
  mkdir -p "$RECORDS"
  echo "$3" >"$RECORDS/$1-$2"
}

# forget_pass PART DIGEST
forget_pass() {
  rm -f "$RECORDS/$1-$2"
}
