#!/bin/bash
# Written by Futago for one import. "bash PROGRAM VERB" calls do_VERB. Only do_start runs as root.
# The verbs that call read_job get the details, including any password, as assignments on standard input.
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C HOME=/nonexistent PATH={{programs}}:/usr/sbin:/usr/bin:/sbin:/bin

# Older versions of Bash write here-strings, which can contain passwords, to temporary files.
TMPDIR=/dev/shm
self={{self}}
work={{work}}
# In memory, so that a full system disk cannot keep a job from noting its failure.
status=${self%/*}/status
mount={{mount}}
# shellcheck disable=SC2034 # The library uses them.
RESOURCE={{resource}} MINOR={{minor}}
port={{port}}
version={{version}}
data=$mount/data
records=$mount/futago-import
job_directory=${self%/*}/job
sandbox_job=${self%/*}/sandbox
# A link if the scratch server is on the data disk.
scratch=$work/scratch

{{parts}}

cd / && "do_$1" "${@:2}"
