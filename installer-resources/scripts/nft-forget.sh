{{! Defines forget, which prints the nft commands that delete the rules with the comment $1. }}
name=$1
forget() {
  nft -a list ruleset | while read -r kind one two rest; do
    case $kind in
      table) table="$one $two" ;;
      chain) chain=$one ;;
      *) case $rest in *"\"$name\""*'handle '*) echo "delete rule $table $chain handle ${rest##* }" ;; esac ;;
    esac
  done
}
