# shellcheck shell=sh
# Replaces this cluster's keys in one step. Another cluster's Futago might be doing the same. Arguments: the keys.
rewrite_keys() (
  file='{{authorizedKeys}}'
  exec 9>"$file.lock" && flock 9 || exit
  {
    [ ! -e "$file" ] || grep -vF '{{options}} ' "$file" || [ $? = 1 ] || exit
    for key in "$@"; do printf '%s %s\n' '{{options}}' "$key" || exit; done
  } >"$file.new" && chmod 0644 "$file.new" && sync && mv "$file.new" "$file" || exit
  ! command -v restorecon >/dev/null || restorecon -R "${file%/*}" || exit
  sync
)
