#!/bin/bash
# Saves the databases of the side of a split brain that is about to be discarded. Argument: a verb.
#   save      on that node: writes the dump to its system disk, or else offers it to the peer
#   receive   on the peer: stores an offered dump on the data disk
#   confirm   on that node: fails unless one of them has succeeded
set -u -o pipefail
umask 077
export LC_ALL=C

# shellcheck disable=SC2034 # The library uses them.
readonly RESOURCE={{resource}} DEVICE={{device}} MINOR={{minor}} MOUNT={{mount}}
readonly PROGRAMS={{programs}} DIRECTORY={{directory}}
# The discarded node, and its DRBD endpoint.
readonly NODE={{node}} ADDRESS={{address}} ENDPOINT={{endpoint}}
readonly RUN_DIRECTORY=/run/futago-save

{{parts}}

cd / && "do_$1"
