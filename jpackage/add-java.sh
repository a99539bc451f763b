#!/usr/bin/env bash
# Usage: jpackage/add-java.sh ARCHIVE
# Adds a Java runtime to an archive that packages.sh built, tests the result, and writes it to
# target/packages/NAME-with-java.zip or .tar.gz. The extracted files stay in target/with-java.
# Run it on the archive's own platform, with JAVA_HOME set to a JDK 25. On Windows, use Git Bash.
set -euo pipefail
archive=${1:?Name an archive that jpackage/packages.sh built}
archive=$(cd "$(dirname "$archive")" && pwd)/$(basename "$archive")
jdk=${JAVA_HOME:?Set JAVA_HOME to a JDK 25}
cd "$(dirname "$0")/.."

name=$(basename "$archive")
name=${name%.zip}
name=${name%.tar.gz}
work=target/with-java
rm -rf "$work"
mkdir -p "$work" target/packages

if [[ $archive == *.zip ]]; then
  # Git Bash has no zip command.
  "$jdk/bin/jar" --extract --file "$archive" --dir "$work"
  launcher=$work/$name/futago.cmd
else
  tar -C "$work" -xzf "$archive"
  launcher=$work/$name/bin/futago
fi
"$jdk/bin/jlink" @jpackage/java.options --output "$work/$name/runtime"

if ! JDK_JAVA_OPTIONS=-XshowSettings:properties "$launcher" --version >"$work/version.txt" 2>&1 ||
  ! grep -q 'java\.home = .*runtime' "$work/version.txt"; then
  cat "$work/version.txt" >&2
  echo "$launcher did not start with the included Java. Check that $jdk is a JDK 25 for this archive's platform." >&2
  exit 1
fi
"$launcher" demo --fast </dev/null

if [[ $archive == *.zip ]]; then
  "$jdk/bin/jar" --create --no-manifest --file "target/packages/$name-with-java.zip" -C "$work" "$name"
else
  # Without COPYFILE_DISABLE, the tar of macOS adds a hidden file for each file's attributes.
  COPYFILE_DISABLE=1 tar -C "$work" -czf "target/packages/$name-with-java.tar.gz" "$name"
fi
