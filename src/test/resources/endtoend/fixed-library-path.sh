#!/bin/sh
# conda-forge's programs find their libraries relative to /proc/self/exe, and the sandbox of a restore has no /proc.
set -eu
source=/var/cache/futago/postgresql/18
apt-get -q -y --no-install-recommends install patchelf >/dev/null
cd $source/bin
for program in postgres psql initdb pg_*; do
  patchelf --force-rpath --set-rpath $source/lib "$program"
done
