# shellcheck shell=sh
# Generates the locales that are missing. Each argument is NAME:DEFINITION:CHARMAP.
for recipe; do
  name=${recipe%%:*} charmap=${recipe##*:} definition=${recipe#*:}
  definition=${definition%:*}
  [ -n "$(env LC_ALL="$name" locale 2>&1 >/dev/null)" ] || continue
  # Debian regenerates the locales of this file when the C library is updated.
  if [ -e /etc/locale.gen ] && ! grep -qxF "$name $charmap" /etc/locale.gen; then
    printf '\n%s\n' "$name $charmap" >>/etc/locale.gen || exit
  fi
  # A running PostgreSQL finds a new directory, but not a new entry in the locale archive. Status 1 is a warning.
  localedef --no-archive -c -i "$definition" -f "$charmap" "$name" || [ $? = 1 ] || exit
  [ -z "$(env LC_ALL="$name" locale 2>&1 >/dev/null)" ] || { echo "the locale $name could not be generated" >&2 && exit 1; }
done
sync
