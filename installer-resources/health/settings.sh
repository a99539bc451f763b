# shellcheck shell=bash disable=SC2034
# Written by Futago, the same on both nodes. To undo: futago remove.
readonly VIRTUAL_IP='{{virtualIp}}' PORT='{{port}}' PSQL='{{psql}}' ROLE='{{role}}'
readonly POSTGRESQL_VERSION='{{version}}'
# Empty if cluster.json names none.
readonly APPLICATION_DATABASE='{{database}}' APPLICATION_ROLE='{{owner}}'
readonly FULL_BYTES='{{fullBytes}}'
readonly RUN_DIRECTORY='{{runDirectory}}' STATE_DIRECTORY='{{stateDirectory}}' AGENT_DIRECTORY='{{agentDirectory}}'
readonly CLUSTER_KEY=/etc/corosync/authkey GUARD_STATUS=/run/futago-guard/status GUARD_THAWED=/run/futago-guard/thawed
readonly ROLLBACK_DIRECTORY=/run/futago-rollback ROLLBACK_UNIT=/etc/systemd/system/futago-rollback.service
