# shellcheck shell=bash
# Sends a test alert with the parts of futago-alert, which need not be installed, and leaves nothing behind.
# Standard input: the secrets, as for "futago-alert secrets". Output: the same as that of "futago-alert state".
set -u -o pipefail
shopt -s nullglob
umask 077
export LC_ALL=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin

work=$(mktemp -d /run/futago.XXXXXX) || exit
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT PIPE TERM
cd "$work" && mkdir secrets || exit

# The host gets its node name only during the build.
HOSTNAME={{node}}
{{program}}

enter_run_directory && read_clock && store_secrets || exit
test_channels
# The state is saved in the background, which must end before the directory is removed.
wait
