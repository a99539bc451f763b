package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.build.UtcTimeZone;
import futago.text.Texts;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Compares the status headline for sequences of polls with the golden file `now.txt`. To update
/// the file, run with `-Dfutago.golden=write`.
@ExtendWith(UtcTimeZone.class)
class HeadlineTest {
  @Test
  void isSaidAsInTheTable() throws Exception {
    var lines = new ArrayList<String>();
    PollMemory past = PollMemory.NONE;
    for (String line : Files.readAllLines(Look.TABLE)) {
      if (line.startsWith("    ")) {
        continue;
      }
      lines.add(line);
      Optional<Look> look = Look.of(line);
      if (look.isPresent()) {
        past = look.get().seconds() == 0 ? PollMemory.NONE : past;
        past = past.runningAction(look.get().doing()).after(look.get().status());
        said(ClusterHealth.of(look.get().status(), past).headline(), lines);
      }
    }
    String text = String.join("\n", lines) + "\n";
    if ("write".equals(System.getProperty("futago.golden"))) {
      Files.writeString(Look.TABLE, text);
    }
    assertThat(text).isEqualTo(Files.readString(Look.TABLE));
  }

  private static void said(Headline now, List<String> lines) {
    for (Locale language : List.of(Locale.ENGLISH, Locale.JAPANESE)) {
      Texts texts = Texts.in(language);
      lines.add(
          "    " + texts.format(now.summary().what()) + " " + texts.format(now.summary().remedy()));
    }
    lines.add("    " + now.tone());
    now.rest().forEach(each -> lines.add("    * " + Texts.in(Locale.ENGLISH).format(each.what())));
  }
}
