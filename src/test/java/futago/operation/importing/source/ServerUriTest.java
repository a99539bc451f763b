package futago.operation.importing.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.Secret;
import futago.operation.PlanningException;
import futago.text.Message;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerUriTest {
  @TempDir private Path home;

  private ServerUri parse(String typed) throws PlanningException {
    return (ServerUri) ImportSource.parse(typed, home);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          postgresql://old                                  | postgres | old:5432           |      |
          ` "postgres://taro@old:6543/shop" `               | taro     | old:6543           | shop |
          ｐｏｓｔｇｒｅｓｑｌ：／／ｏｌｄ／ｓｈｏｐ        | postgres | old:5432           | shop |
          postgresql://taro:p%40ss+1@[2001:db8::1]/%E8%B2%A9 | taro     | [2001:db8::1]:5432 | 販   | p@ss+1
          postgresql://taro@azure:a@b/c?100%@old/shop       | taro@azure | old:5432         | shop | a@b/c?100%
          jdbc:postgresql://old/shop?user=taro&password=pw  | taro     | old:5432           | shop | pw
          jdbc:postgresql://old:5432/shop?user=t@x&password=p@w | t@x  | old:5432           | shop | p@w
          postgresql://taro:pw@old/shop?options=a@b         | taro     | old:5432           | shop | pw
          """)
  void aUriIsReadAsPeopleWriteIt(
      String typed, String user, String label, String database, String password) throws Exception {
    ServerUri uri = parse(typed);

    assertThat(uri.user()).isEqualTo(user);
    assertThat(uri.label()).isEqualTo(label);
    assertThat(uri.database()).isEqualTo(Optional.ofNullable(database));
    assertThat(uri.password()).isEqualTo(Optional.ofNullable(password).map(Secret::of));
    assertThat(ServerUri.passwordIn(typed)).isEqualTo(uri.password());
    if (password != null) {
      assertThat(parse(ServerUri.withoutPassword(typed)).withPassword(Secret.of(password)))
          .isEqualTo(uri);
      assertThat(parse(ServerUri.withoutPassword(typed)).password()).isEmpty();
    }
  }

  @Test
  void allProblemsAreReportedAtOnce() {
    assertThatThrownBy(() ->
            parse("postgresql://one,two:99999/shop?sslmode=on&service=x&sslrootcert=~/none.pem"))
        .isInstanceOfSatisfying(
            PlanningException.class,
            e ->
                assertThat(e.problems().stream().map(Message::key))
                    .containsExactly(
                        "import.source.port",
                        "import.source.host",
                        "import.source.sslmode",
                        "import.source.parameter",
                        "import.source.no-certificate"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "host=old password=canary",
        "mysql://taro:canary@old",
        "taro:canary@old/shop",
        "postgresql://taro:canary"
      })
  void aMistakeDoesNotRepeatThePassword(String typed) {
    assertThatThrownBy(() -> parse(typed))
        .isInstanceOf(PlanningException.class)
        .hasMessageNotContaining("canary");
  }
}
