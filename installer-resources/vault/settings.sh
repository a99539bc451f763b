# shellcheck shell=bash disable=SC2034
# Written by Futago, from cluster.json. To undo: futago remove.
readonly CLUSTER='{{cluster}}' KEEP_DAYS='{{keepDays}}'
readonly ACCOUNT='{{account}}' REPOSITORY='{{repository}}' VAULT='{{vault}}'
# The listings are in memory, because the backup disk can be full.
readonly WORK='{{work}}'
