# shellcheck shell=bash disable=SC2034
# Written by Futago, from cluster.json. To undo: futago remove.
readonly CLUSTER={{cluster}} NODES=({{nodes}}) NODE_ADDRESSES=({{addresses}})
readonly VIRTUAL_IP={{address}} MOUNT={{mount}} DRBD_RESOURCE={{resource}}
readonly WITNESS={{witness}} NETWORKS=({{networks}}) START_COMMAND={{start}}
readonly MUTED_TOPICS={{muted}}
readonly IS_PROTECTED={{protected}} TOLERATED_PAUSE_SECONDS={{pause}}

# The program works in memory, because it must report a full or broken disk too.
readonly RUN_DIRECTORY={{run}} STATE_DIRECTORY={{state}} SECRETS={{secrets}}
readonly HEALTH_DIRECTORY={{health}} BACKUP_PROGRAM={{backup}} STORAGE_PROGRAM={{storage}}
readonly BACKUP_STATE_DIRECTORY={{backupState}}
readonly FULL_BYTES={{full}} BACKUP_OVERDUE_SECONDS={{old}} ARCHIVE_LAG_SECONDS={{slow}}

# Each entry is the key of a text, and a pattern for the error that it explains.
readonly BACKUP_CAUSES=({{#signs}}
  {{.}}{{/signs}}
)
readonly MAIL_LOGIN_CAUSES=({{#logins}}
  {{.}}{{/logins}}
)

# A mail channel has one queue per recipient, named CHANNEL-NUMBER. Any other channel has one queue.
readonly CHANNELS=({{channels}}) QUEUES=({{queues}})

# Sets the variables that describe a queue. They are named as in cluster.json, where "by" is the mail server.
# Passwords and URLs are in $SECRETS.
select_queue() {
  channel=${1%%-*} kind='' shown='' to='' recipient='' by='' user='' from=''
  case $1 in
{{#settings}}
    {{queue}}) {{values}} ;;
{{/settings}}
  esac
}
