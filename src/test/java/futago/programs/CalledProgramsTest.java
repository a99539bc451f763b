package futago.programs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The extraction finds a program wherever a script can call it, and does not take text for one.
@Tag("programs")
class CalledProgramsTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      quoteCharacter = '~',
      textBlock =
          """
          size=$(LC_ALL=C dumpe2fs -h "$1" | sed 1q) -> dumpe2fs sed
          exec timeout -s KILL 5 runuser -u postgres -- env A=1 psql -> env psql runuser timeout
          sh -c 'trap "rm x" EXIT; find . -exec chattr +i {} +' -> chattr find rm sh
          "$PG_BIN/initdb" && /sbin/losetup -> /sbin/losetup initdb
          within() { limit=$1; shift; timeout "$limit" "$@"; }; within 5 perl -> perl timeout
          pg() { "$bin/$2" "${@:3}"; }; pg 17 pg_upgrade --check -> pg_upgrade
          ask() { eval "$2"; }; ask name 'pgrep x' -> pgrep
          again() { again "$@"; }; again curl; ls -> ls
          command -v nft && echo 'run python3' >"$(mktemp)" # gpg -> mktemp
          """)
  void finds(String script, String programs) {
    assertThat(new CalledPrograms().in(script)).containsExactly(programs.split(" "));
  }
}
