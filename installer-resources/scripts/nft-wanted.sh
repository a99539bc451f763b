{{! Defines wanted, which prints the nft commands that insert the rules with the comment $name. }}
{{! shellcheck disable=SC2154 # The caller sets the variable. }}
wanted() {
  for rule; do
    case $rule in 'ip '*) kinds='inet|ip' ;; 'ip6 '*) kinds='inet|ip6' ;; *) kinds='inet|ip|ip6' ;; esac
    chain=$(nft list ruleset | awk -v kinds="^($kinds)$" '
      /^table/ { table = $2 " " $3; fits = $2 ~ kinds }
      $1 == "chain" { chain = $2 }
      fits && /type filter hook input/ && !found { found = 1; print table, chain }')
    [ -z "$chain" ] || echo "insert rule $chain $rule comment \"$name\""
  done
}
