package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Facts.Answer;
import futago.spec.ExampleSpec;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostFactsTest {
  private static Facts answers(String node, String memoryKiB, String names) {
    return new Facts(
        node,
        Map.of(
            "memory-total",
            new Answer(0, memoryKiB),
            "full-names",
            new Answer(0, names),
            "data-disk-bytes",
            new Answer(0, ""),
            "watchdog-timeout",
            new Answer(1, ""),
            "applied-spec",
            new Answer(0, "end")));
  }

  private static HostFacts of(Facts alice, Facts bob) {
    return HostFacts.of(
        ExampleSpec.of(Optional.empty()), Map.of("alice", alice, "bob", bob), "alice", false);
  }

  @ParameterizedTest
  @CsvSource({
    "alice.example.com, alice.example.com",
    "alice 192.168.137.101 alice ALICE.corp.example, ALICE.corp.example",
    "alice,",
    "malice.example.com alice2.example.com,",
    "alice.example.com;reboot,"
  })
  void onlyTheNodesOwnFullNameIsKept(String printed, String fullName) {
    HostFacts facts = of(answers("alice", "", printed), answers("bob", "", "bob"));

    assertThat(facts.fullNames().get("alice")).isEqualTo(fullName);
    assertThat(facts.fullNames()).doesNotContainKey("bob");
  }

  @Test
  void theSmallerHostDeterminesTheMemory() {
    assertThat(of(answers("alice", "16777216", ""), answers("bob", "2097152", "")).memoryMiB())
        .contains(2048L);
  }

  @Test
  void theMemoryIsUnknownUnlessBothHostsReportIt() {
    assertThat(of(answers("alice", "16777216", ""), answers("bob", "", "")).memoryMiB()).isEmpty();
  }
}
