# shellcheck shell=sh
# Replaces one value in the record of the applied cluster.json. A cluster of an older release has no record.
# Arguments: the record, the field and its new value.
[ -e "$1" ] || exit 0
cp -p "$1" "$1.new" &&
  FIELD="$2=" VALUE=$3 awk 'index($0, ENVIRON["FIELD"]) == 1 { $0 = ENVIRON["FIELD"] ENVIRON["VALUE"] } 1' "$1" >"$1.new" &&
  sync -d "$1.new" && mv "$1.new" "$1"
