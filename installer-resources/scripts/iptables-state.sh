{{! Fails if iptables lacks the rules, now or after the next boot. }}
{{! shellcheck disable=SC2154 # The status script sets the variable. }}
{{status}}
for p in {{ports}}; do
  port=${p%:*}
  echo "$rules" | grep -Eq "ACCEPT .* ${p##*:} .* ${port%:*} dpt:${port#*:}( |\$)"
  case $? in 0) ;; 1) echo "iptables ($p)"; exit 1 ;; *) exit 2 ;; esac
done
# In the file may be what an older version opened to everybody, or nothing yet.
[ -e {{file}} ] || exit 0
end='
'
kept=$end inside=
while read -r line; do
  case $inside$line in
    '# futago {{block}} begin') inside=+ ;;
    '+# futago {{block}} end') inside= ;;
    +*) kept=$kept${line#-A }$end ;;
  esac
done <{{file}}
[ "$kept" = "$end"{{rules}}"$end" ] || { echo "iptables (at the next boot)"; exit 1; }
