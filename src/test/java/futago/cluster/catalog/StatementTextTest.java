package futago.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Secret;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatementTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER ROLE a PASSWORD 'canary'",
        "alter user a with encrypted password\n E'can\\'ary canary",
        "CREATE ROLE a PASSWORD $x$canary$x$",
        "SELECT dblink_connect('host=h password=canary')",
        "CREATE SUBSCRIPTION s CONNECTION 'postgresql://a:canary@h/d'",
        "UPDATE users SET \"password\" = 'canary'"
      })
  void aPasswordIsHidden(String statement) {
    assertThat(StatementText.forDisplay(statement)).endsWith(Secret.MASK).doesNotContain("canary");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT password, id FROM users WHERE password = $1 AND id = 2",
        "SELECT 'https://example.org:8080/a' FROM password_resets"
      })
  void aStatementThatOnlyMentionsOneStays(String statement) {
    assertThat(StatementText.forDisplay(statement)).isEqualTo(statement);
  }
}
