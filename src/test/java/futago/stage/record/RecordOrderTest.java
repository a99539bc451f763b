package futago.stage.record;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Secret;
import futago.operation.build.Plans;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.stage.AlertInput;
import futago.stage.AppliedSpec;
import futago.stage.HostFacts;
import futago.stage.PlanInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The order that keeps a running cluster safe if `apply` is interrupted.
class RecordOrderTest {
  private static ClusterSpec spec() throws Exception {
    return SpecReader.parse(Files.readString(Path.of("src/test/resources/programs/cluster.json")));
  }

  private static List<String> steps(ClusterSpec spec, boolean witnessed) {
    var input =
        new PlanInput(
            spec,
            spec.firstNode(),
            Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
            PlanInput.Secrets.fresh(Secret.password()),
            false,
            witnessed,
            false,
            AlertInput.placeholder(spec),
            new HostFacts(Map.of(), Optional.empty(), true, AppliedSpec.NONE));
    return Plans.installation(input).steps().stream().map(step -> step.id().value()).toList();
  }

  @Test
  void nothingElseChangesBeforeTheRecordAnswers() throws Exception {
    List<String> steps = steps(spec(), true);

    assertThat(steps.subList(0, steps.indexOf("install.record-login")))
        .allMatch(id -> id.matches("install\\.(rehearsal|record.*)"));
  }

  @Test
  void whatThePreviousHandlerNeedsOutlastsIt() throws Exception {
    assertThat(steps(spec(), true))
        .containsSubsequence(
            "messaging.record-service",
            "messaging.record-handler",
            "messaging.corosync",
            "drbd.adjust",
            "drbd.record-handler",
            "pacemaker.load",
            "pacemaker.guard",
            "pacemaker.guard-leftovers",
            "verify.holders");
  }

  @Test
  void aNewWitnessVotesBeforeTheClusterDependsOnItsRecord() throws Exception {
    assertThat(steps(spec(), false))
        .containsSubsequence("messaging.witness-accept", "messaging.record-service");
  }

  @Test
  void theProgramGoesAfterItsHandler() throws Exception {
    assertThat(steps(spec().withoutWitness(), true))
        .containsSubsequence("drbd.handlers", "drbd.no-record")
        .doesNotContain("install.record-login", "messaging.record-handler");
  }
}
