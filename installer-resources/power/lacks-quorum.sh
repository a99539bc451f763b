# shellcheck shell=sh
# Succeeds if both nodes are members, but still have no quorum after the witness has had 20 s to vote.
# corosync-quorumtool also fails for a mere lack of quorum, so only its output counts.
for _ in $(seq 20); do
  state=$(corosync-quorumtool -s 2>&1)
  ! echo "$state" | grep -q '^Quorate: *Yes' || exit 1
  sleep 1
done
echo "$state" | grep -q '^Nodes: *2$' && echo "$state" | grep -q '^Quorate: *No' && exit 0
echo "$state" >&2
exit 2
