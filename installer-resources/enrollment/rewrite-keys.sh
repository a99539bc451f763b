# shellcheck shell=sh
# rewrite_keys FILE [LINE...]: replaces this cluster's lines in one step. Another cluster's Futago might do the same.
rewrite_keys() (
  file=$1
  shift
  exec 9>"$file.lock" && flock 9 || exit
  {
    [ ! -e "$file" ] || grep -v '{{ownLines}}' "$file" || [ $? = 1 ] || exit
    for line in "$@"; do printf '%s\n' "$line" || exit; done
  } >"$file.new" && chmod 0644 "$file.new" && sync && mv "$file.new" "$file" || exit
  ! command -v restorecon >/dev/null || restorecon -R "${file%/*}" || exit
  sync
)
