# shellcheck shell=sh
# Reads the items that add-ons.sh has printed on the peer, and fails if this host lacks any of them.
missing=
while read -r item; do
  case $item in
    /*) [ -e "$item" ] ;;
    # locale(1) only warns about an unknown locale.
    *) [ -z "$(env LC_ALL="$item" locale 2>&1 >/dev/null)" ] ;;
  esac || missing="$missing $item"
done
[ -z "$missing" ] || { echo "These files or locales are missing:$missing" >&2 && exit 1; }
