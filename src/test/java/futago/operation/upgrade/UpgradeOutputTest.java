package futago.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import futago.platform.program.NodeResult;
import futago.text.Texts;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UpgradeOutputTest {
  @Test
  void everyFailureOfTheProgramHasAMessage() {
    String program =
        Stream.of("common", "survey", "convert", "checks", "rehearse", "job")
            .map(part -> Template.render("upgrade/" + part + ".sh", Map.of()))
            .collect(Collectors.joining())
            .replaceAll("(?m)^#.*", "");

    assertThat(
            Pattern.compile("(?:fail_with |step |reason=)([a-z-]+)")
                .matcher(program)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet()))
        .isEqualTo(UpgradeOutput.FAILURES);
  }

  @Test
  void everyCodeHasItsTexts() {
    Texts texts = Texts.in(Locale.ENGLISH);

    assertThat(UpgradeOutput.FAILURES)
        .allMatch(code -> texts.has("upgrade.failed." + code + ".cure"));
    assertThat(UpgradeOutput.NOTICES).allMatch(code -> texts.has("upgrade.result." + code));
    assertThat(Obstacles.CODES).allMatch(code -> texts.has("upgrade.obstacle." + code + ".cure"));
  }

  @Test
  void theFirstFailureIsTheCause() {
    String output =
        "result: failed\tdisk-full\nresult: resumed\t15\t3\nresult: failed\tinterrupted\t\n";

    assertThat(UpgradeOutput.failure(output).map(why -> why.what().key()))
        .contains("upgrade.failed.disk-full");
  }

  @Test
  void aSwitchThatWasUndoneIsNotUnfinished() {
    assertThat(state("version\t15", "unfinished\t17").unfinished()).isFalse();
    assertThat(state("version\t17", "unfinished\t17").unfinished()).isTrue();
  }

  private static UpgradeState state(String... results) {
    return UpgradeState.parse(NodeResult.parse("result: " + String.join("\nresult: ", results)));
  }
}
