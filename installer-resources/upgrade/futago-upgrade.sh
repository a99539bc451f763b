#!/bin/bash
# Written by Futago for one upgrade. "bash PROGRAM VERB" calls root_VERB as root, or do_VERB as postgres.
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C HOME=/nonexistent PATH=/usr/sbin:/usr/bin:/sbin:/bin

self={{self}}
mount={{mount}}
port={{port}}
# The directory of a major version's programs, with VERSION in place of the number.
programs_pattern={{programs}}
hold={{hold}}
backup_program={{backupProgram}}
storage_program=/usr/local/sbin/futago-storage
# In memory, so that a full disk cannot keep a job from noting its failure.
status=${self%/*}/status
data=$mount/data
# Belongs to root. "previous" is the data from before an upgrade, and "discarded" the data from before a rollback.
upgrade=$mount/futago-upgrade
# Belongs to postgres, and is deleted when the job ends.
work=$upgrade/work

{{parts}}

cd / || exit
if [ "$EUID" = 0 ]; then "root_$1" "${@:2}"; else "do_$1" "${@:2}"; fi
