# shellcheck shell=sh
# Runs a move, and ends it as soon as a resource has failed to start on the target. The move then removes its
# constraints, so the database returns to the old node instead of staying down until the timeout.
# Arguments: the target node, the group's members, and the command that moves the group.
node=$1 members=$2
shift 2
"$@" &
move=$!
while sleep 2 && kill -0 "$move" 2>/dev/null; do
  failures=$(cibadmin --query --xpath "//node_state[@uname='$node']/transient_attributes" 2>/dev/null)
  for member in $members; do
    case $failures in
      *"name=\"fail-count-$member#start_0\""*)
        echo "$member failed to start on $node." >&2
        kill "$move"
        wait "$move"
        exit 1
        ;;
    esac
  done
done
wait "$move"
