{{! Fails, and names the firewall, if ufw or nftables is active and lacks the rules. }}
{{! shellcheck disable=SC1087 # The bracket belongs to the sed pattern. }}
name='{{name}}'
# The rules of that name, without what the firewall writes around them.
bare() { sed -En "s/^[[:blank:]]*(ufw |insert rule [^ ]+ [^ ]+ [^ ]+ )?(.*) comment ['\"]$name['\"]$/\2/p" | sort; }
ufw=
! command -v ufw >/dev/null || ufw=$(ufw status) || exit 2
case $ufw in
  '' | *'Status: inactive'*) ;;
  *'Status: active'*)
    added=$(ufw show added) || exit 2
    [ "$(printf '%s\n' "$added" | bare)" = "$(printf '%s\n' {{ufwRules}} | sort)" ] || { echo ufw; exit 1; }
    exit 0 ;;
  *) exit 2 ;;
esac
if runs nftables; then
  text=$(cat {{file}}) && rules=$(nft list ruleset) || exit 2
  wanted=$(wanted {{nftRules}} | bare)
  for each in "$text" "$rules"; do
    [ "$(printf '%s\n' "$each" | bare)" = "$wanted" ] || { echo nftables; exit 1; }
  done
  exit 0
fi
