package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.endtoend.FaultSchedule.Step;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceExpectationTest {
  /// A step is `+KIND:TARGET` or `-KIND:TARGET`. After `...`, the cluster has time to settle.
  private static Step parse(String text) {
    String[] words = text.substring(1).replace("...", "").split(":", -1);
    String target = words.length > 1 ? words[1] : RandomFault.LINKS;
    return new Step(
        text.startsWith("+"),
        new RandomFault(RandomFault.Kind.valueOf(words[0]), target),
        text.endsWith("...") ? ServiceExpectation.SETTLING_TIME : Duration.ofSeconds(5),
        true);
  }

  /// Alice is active at first. The second column has the nodes that may claim the record.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          +POWER_CUT:witness                                             | none      | true
          +POWER_CUT:alice                                               | alice bob | true
          +POWER_CUT:alice +POWER_CUT:bob                                | alice bob | false
          +POWER_CUT:bob +POWER_CUT:alice -POWER_CUT:bob                 | alice     | false
          +POWER_CUT:bob +POWER_CUT:alice -POWER_CUT:alice               | alice     | true
          +POWER_CUT:bob +PAUSE:witness +PAUSE:alice -PAUSE:alice        | alice     | false
          +POWER_CUT:bob +PAUSE:witness -POWER_CUT:bob                   | none      | true
          +POWER_CUT:witness +POWER_CUT:bob                              | alice bob | false
          +POWER_CUT:witness... +POWER_CUT:bob                           | alice bob | true
          +POWER_CUT:witness... +POWER_CUT:alice                         | alice bob | false
          +SSHD_STALL:witness... +MAIN_LINK_CUT                          | alice bob | true
          +QNETD_STALL:witness... +POWER_CUT:bob                         | alice bob | false
          +POWER_CUT:bob... +POWER_CUT:witness                           | alice     | true
          +POWER_CUT:bob +POWER_CUT:witness                              | alice     | false
          +WITNESS_LINK_CUT:alice... +POWER_CUT:bob                      | alice bob | false
          +WITNESS_LINK_CUT:alice +MAIN_LINK_CUT                         | alice bob | true
          +PAUSE:witness... +POWER_CUT:alice -PAUSE:witness              | alice     | false
          +RECORD_STALL:bob +POWER_CUT:alice                             | alice bob | true
          +COROSYNC_STALL:alice +POWER_CUT:witness                       | alice bob | true
          +CONTROLLER_STALL:bob +POWER_CUT:alice                         | alice bob | false
          """)
  void theDatabaseMustServe(String steps, String mayClaim, boolean expected) throws Exception {
    var expectation =
        new ServiceExpectation(
            "alice", "bob", Stream.of(steps.split(" ", -1)).map(text -> parse(text)).toList());

    assertThat(expectation.mustServe(mayClaim::contains)).isEqualTo(expected);
  }
}
