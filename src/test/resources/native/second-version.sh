#!/bin/bash
# Makes conda-forge's PostgreSQL 18 look like Debian's package.
set -eu
source=/var/cache/futago/postgresql/18 target=/usr/lib/postgresql/18
mkdir -p $target/bin
ln -s $source/bin/* $target/bin
ln -s $source/lib $target/lib
ln -s $source/share /usr/share/postgresql/18

# Debian's psql command runs the latest version, and this build looks for the socket elsewhere.
rm $target/bin/psql
# shellcheck disable=SC2016 # The wrapper expands it.
printf '#!/bin/sh\nPGHOST=${PGHOST:-/var/run/postgresql} exec %s/bin/psql "$@"\n' $source >$target/bin/psql
chmod 755 $target/bin/psql
