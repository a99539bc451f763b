# shellcheck shell=sh
# SBD starts only as a dependency of Corosync, which keeps running. An SBD that cannot start would keep the node out
# of the cluster after its next boot.
if ! systemctl start corosync.service || ! timeout 120 sh -c 'until systemctl is-active --quiet sbd; do sleep 1; done'; then
  journalctl --unit sbd --lines 10 --no-pager >&2
  systemctl disable sbd.service
  exit 1
fi
