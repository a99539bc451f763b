# shellcheck shell=bash
# Builds the project and runs groups of tests for .ci/run and .ci/full.
source .ci/lib/packages.sh
source .ci/lib/programs.sh
source .ci/lib/results.sh

# A command that Maven is started through, if any.
maven_prefix=()

# maven ARGUMENTS...: runs Maven and shows its progress. The full output is in $logs/$part.log.
maven() {
  local log=${logs:?}/${part:?}.log status=0
  [ ! -e "$log" ] || mv --backup=numbered "$log" "$log.earlier"
  echo "mvn $*" | tee "$log"
  "${maven_prefix[@]}" mvn -B -ntp "$@" >>"$log" 2>&1 &
  local pid=$!
  tail -n +2 -f --pid="$pid" "$log" | grep -E --line-buffered '^\[lab |Tests run:|BUILD|ERROR|FAIL' || true
  wait "$pid" || status=$?
  if [ "$status" != 0 ]; then
    echo "--- the last lines of $log"
    tail -n 120 "$log"
  fi
  return "$status"
}

# build_with ARGUMENTS...: compiles all sources and makes target/futago.
build_with() {
  install_common_packages
  maven -DskipTests "$@"
  touch "$logs/built"
}

# Builds unless this CI run already has.
build() {
  [ -e "$logs/built" ] || build_with clean package
}

# run_tests GROUP [OPTIONS...]: runs the tests with that JUnit tag, without compiling again.
run_tests() {
  local status=0
  build
  rm -rf target/surefire-reports
  maven surefire:test -Dfutago.groups="$1" "${@:2}" || status=$?
  check_test_results "$logs/$part.log" target/surefire-reports
  return "$status"
}

# parallel_tests GROUP [OPTIONS...]: the same, three classes at once. For tests that mostly wait or start processes.
parallel_tests() {
  run_tests "$@" -DforkCount=3 -Dfutago.jvm=-XX:TieredStopAtLevel=1
}

# display_tests GROUP: runs the group's GUI tests on an X server.
display_tests() {
  build
  install_packages xvfb xauth fonts-noto-cjk
  # -r turns key repeat off: a busy machine may release a key late.
  local maven_prefix=(xvfb-run -a -s "-screen 0 1920x1200x24 -r")
  # The windows of finished tests stay in memory, so each class gets its own JVM.
  run_tests "$1" -Dtest='futago.ui.**.*Test' -DreuseForks=false -Dfutago.jvm=-XX:TieredStopAtLevel=1
}

# The name that the tests give their lab. It is shut down when the part ends, even if it is interrupted.
lab_name="test"

# lab_tests GROUP [OPTIONS...]: runs tests in the practice lab, on Debian 13 or the release $FUTAGO_LAB_SUITE.
lab_tests() {
  install_lab_packages
  install_old_postgresql 14
  trap 'target/futago/bin/futago lab down --name "$lab_name" >/dev/null 2>&1 || true' EXIT
  run_tests "$@" -Dfutago.lab.suite="${FUTAGO_LAB_SUITE:-trixie}" -Dfutago.jvm=-XX:TieredStopAtLevel=1
}

# build_release COMMIT: builds that release, and sets $release to its futago command.
build_release() {
  local directory=$logs/release-$1
  install_common_packages
  mkdir -p "$directory"
  git archive "$1" | tar -x -C "$directory"
  maven -f "$directory/pom.xml" -Dmaven.test.skip=true package
  # shellcheck disable=SC2034 # The caller reads it.
  release=$directory/target/futago/bin/futago
}

# test_deb SUITE: builds the .deb, then installs, runs and removes it on a minimal Debian of that release.
test_deb() {
  build
  install_packages binutils unzip xvfb xauth xdotool mmdebstrap
  # Compression would take a minute more.
  DPKG_DEB_COMPRESSOR_TYPE=none jpackage/packages.sh deb
  .ci/bare-debian target/packages/futago_*.deb "$1"
}

# PostGIS and pgvector, for Debian's PostgreSQL 15 and conda-forge's 18. Debian 12 has no pgvector. Also pg_cron.
install_extensions() {
  local cache=/var/cache/futago
  install_packages postgresql-15-postgis-3 postgresql-15-cron
  install_old_postgresql 18
  (
    umask 022
    [ -e $cache/postgresql/18/lib/vector.so ] ||
      micromamba install -q -y -p $cache/postgresql/18 -c conda-forge postgresql=18 postgis pgvector >/dev/null
    [ -e $cache/pgvector/lib/vector.so ] || micromamba create -q -y -p $cache/pgvector -c conda-forge libpq=15 pgvector >/dev/null
    cp $cache/pgvector/lib/vector.so /usr/lib/postgresql/15/lib
    cp $cache/pgvector/share/extension/vector* /usr/share/postgresql/15/extension
  )
}
