# shellcheck shell=sh
# Prints which of the given things this node cannot get. Each argument is locale:DEFINITION or package:NAME.
for wanted; do
  name=${wanted#*:}
  case $wanted in
    locale:*) [ ! -e /usr/share/i18n/locales/en_US ] || [ -e "/usr/share/i18n/locales/$name" ] ;;
    package:*) if command -v apt-get >/dev/null; then apt-get --simulate install "$name"; else dnf -q -y list "$name"; fi >/dev/null 2>&1 ;;
  esac || echo "$wanted"
done
echo end
