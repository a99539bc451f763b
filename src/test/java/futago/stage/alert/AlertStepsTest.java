package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Probe;
import futago.engine.Plan;
import futago.engine.Step;
import futago.engine.StepState;
import futago.operation.build.Plans;
import futago.slide.EveryPlan;
import futago.spec.PlatformName;
import futago.stage.AlertInput;
import futago.stage.PlanInput;
import futago.stage.TalkFixture;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how the alert steps classify probe answers.
class AlertStepsTest {
  @Test
  void noTwoQuestionsOfAPlanHaveOneName() throws Exception {
    for (Plan plan : EveryPlan.all()) {
      assertThat(
              plan.steps().stream()
                  .filter(step -> !step.involvesWitness())
                  .flatMap(step -> step.probes(plan.act()).stream())
                  .distinct())
          .map(Probe::name)
          .doesNotHaveDuplicates();
    }
  }

  /// `M` and `S` stand for the ids of the mail and Slack channels.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alert.curl | curl | absent | Missing
          alert.curl | curl | Protocols: file ftp http https | Conflict
          alert.curl | curl | Protocols: http https smtp smtps | Satisfied
          alert.secrets | alert-secrets | M\\nS\\n.1\\nend | Satisfied
          alert.secrets | alert-secrets | M\\nend | Missing
          alert.secrets | alert-secrets | M\\nS\\n0123abcd\\nend | Missing
          alert.test | alerts | way\\tM\\tworks\\nway\\tS\\tworks\\nend | Satisfied
          alert.test | alerts | way\\tM\\tworks\\nway\\tS\\tuntried\\nend | Missing
          """)
  void areDoneOrNot(String step, String question, String answer, String state) throws Exception {
    PlanInput input = input(AlertExample.MAIL_AND_SLACK);
    var ways = input.spec().alerts().channels();
    String said =
        answer
            .translateEscapes()
            .replace("M", ways.getFirst().id())
            .replace("S", ways.getLast().id());
    assertThat(check(input, step, question, said).getClass().getSimpleName()).isEqualTo(state);
  }

  @Test
  void aFileWithoutThemEndsThemOnlyByAWordAndRemoveFirstOfAll() throws Exception {
    PlanInput input = input("\"alerts\": []");
    assertThat(check(input, "alert.off", "alerts-set-up", ""))
        .isInstanceOfSatisfying(
            StepState.Conflict.class, it -> assertThat(it.subject()).isEqualTo("pgha:alerts"));
    assertThat(Plans.removal(input, false).steps().subList(0, 2))
        .map(step -> step.id().toString())
        .isEqualTo(List.of("remove.alerts", "remove.exporters"));
  }

  private static PlanInput input(String fields) throws Exception {
    PlanInput fresh = TalkFixture.input(AlertExample.spec(fields), PlatformName.DEBIAN_COROSYNC);
    return new PlanInput(
        fresh.spec(),
        fresh.act(),
        fresh.platform(),
        fresh.secrets(),
        false,
        false,
        false,
        new AlertInput(Map.of(), true, true));
  }

  private static StepState check(PlanInput input, String id, String question, String answer) {
    Step step = TalkFixture.step(input, id);
    var facts = new Facts("alice", Map.of(question, new Facts.Answer(0, answer)));
    return step.check(input.act(), facts, Map.of("alice", facts));
  }
}
