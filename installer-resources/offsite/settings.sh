# shellcheck shell=bash disable=SC2034
# Written by Futago, from cluster.json. To undo: futago remove.
readonly CLUSTER='{{cluster}}' KEEP_DAYS='{{keepDays}}' VAULT='{{vault}}' VAULT_PROGRAM='{{vaultProgram}}'
readonly DESTINATION='{{stamp}}' STATE='{{state}}' WORK='{{work}}'
