# shellcheck shell=sh
# Like futago_write, with the content as the sixth argument. A file that is up to date is not copied first.
futago_write_text() {
  if [ -f "$2" ] && printf %s "$6" | cmp -s - "$2" && [ "$(stat -L -c '%U:%G 0%a' -- "$2")" = "$3 $4" ]; then
    echo unchanged
  else
    printf %s "$6" | futago_write "$1" "$2" "$3" "$4" "$5"
  fi
}
