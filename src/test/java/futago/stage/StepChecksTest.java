package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.EditFile;
import futago.command.Facts;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.engine.StepState;
import futago.operation.build.Plans;
import futago.spec.PlatformName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how each step classifies probe answers as satisfied, missing or conflicting.
class StepChecksTest {
  private static final String NEW = "0000000000000004:0000000000000000:0000000000000000:0:1:0:0";
  private static final String OLD = "AAAAAAAAAAAAAAA0:0000000000000000:1111111111111110:0:1:1:0";
  private static final String NEWER = "BBBBBBBBBBBBBBB0:AAAAAAAAAAAAAAA0:1111111111111110:0:1:1:0";
  private static final String OTHER = "CCCCCCCCCCCCCCC0:AAAAAAAAAAAAAAA0:1111111111111110:0:1:1:0";

  private static final Map<String, String> GENERATIONS =
      Map.of("none", "", "new", NEW, "old", OLD, "newer", NEWER, "other", OTHER);

  @ParameterizedTest(name = "{0}: {1}: {3}")
  @CsvFileSource(resources = "/steps/states.csv", delimiter = '|')
  void check(String platform, String id, String answers, String expected) {
    PlanInput input =
        switch (platform) {
          case "debian" -> StageFixture.input();
          case "image" -> StageFixture.withDisk(PlatformName.DEBIAN_COROSYNC, StageFixture.IMAGE);
          default -> TalkFixture.input();
        };
    Step step = TalkFixture.step(input, id);

    StepState state = StageFixture.check(step, StageFixture.ALICE, parsed(answers));

    assertThat(StageFixture.described(state)).isEqualTo(expected);
  }

  private static Map<String, String> parsed(String answers) {
    var parsed = new HashMap<String, String>();
    if (answers != null) {
      for (String each : answers.split("; ", -1)) {
        String[] sides = each.split(" = ", 2);
        parsed.put(sides[0], sides[1].replace("\\n", "\n"));
      }
    }
    return parsed;
  }

  @ParameterizedTest(name = "{0}: alice {1}, bob {2}, {3}")
  @CsvSource({
    "drbd.start, none, none, down, missing drbd-down",
    "drbd.start, old, newer, down, missing drbd-down",
    "drbd.start, newer, old, down, missing drbd-down",
    "drbd.start, newer, none, down, missing drbd-down",
    "drbd.start, newer, other, down, conflict alice:changes",
    "drbd.start, newer, other, StandAlone ro:Secondary/Unknown ds:UpToDate/DUnknown, conflict"
        + " alice:changes",
    "drbd.start, old, old, managed, satisfied",
    "drbd.start, none, old, managed, missing drbd-down",
    "drbd.start, newer, other, managed, conflict",
    "drbd.initial-sync, new, new, Connected ro:Secondary/Secondary ds:Inconsistent/Inconsistent,"
        + " missing not-in-sync",
    "drbd.initial-sync, new, old, Connected ro:Secondary/Secondary ds:Inconsistent/Inconsistent,"
        + " conflict",
  })
  void whoGivesWay(String id, String alice, String bob, String state, String expected) {
    Step step = TalkFixture.step(StageFixture.input(), id);
    Map<String, Facts> all =
        Map.of("alice", facts(step, alice, state), "bob", facts(step, bob, state));

    assertThat(StageFixture.described(step.check(StageFixture.ALICE, all.get("alice"), all)))
        .isEqualTo(expected);
  }

  private static Facts facts(Step step, String generations, String state) {
    String tuple = GENERATIONS.get(generations).replace(":0:", ":0000000000000000:");
    return StageFixture.facts(
        step,
        StageFixture.ALICE,
        Map.of(
            "drbd.generations",
            tuple.isEmpty() ? "1" : "0 " + tuple,
            "cib-resources",
            state.equals("managed") ? "0 group_pgsql" : "1",
            "drbd-state",
            state.contains("ds:") ? "0  0: cs:" + state : "1"));
  }

  @Test
  void aKeyThatOnlyOneNodeHasIsNotShared() {
    Step step = TalkFixture.step(TalkFixture.input(), "heartbeat.key");
    var all =
        Map.of(
            "alice",
            StageFixture.facts(step, StageFixture.ALICE, Map.of("heartbeat-key", "0 0123")),
            "bob",
            StageFixture.facts(step, StageFixture.BOB, Map.of("heartbeat-key", "0 4567")));

    assertThat(StageFixture.described(step.check(StageFixture.ALICE, all.get("alice"), all)))
        .isEqualTo("missing shared-key");
  }

  /// The excludes belong in CentOS-Base.repo if that file exists, and otherwise in yum.conf.
  @Test
  void theExcludesAreLookedForWhereTheyBelong() {
    assertThat(excludes("same", "differs")).isEqualTo("satisfied");
    assertThat(excludes("differs", "same")).isEqualTo("missing edit");
    assertThat(excludes("absent", "same")).isEqualTo("satisfied");
    assertThat(excludes("absent", "differs")).isEqualTo("missing edit");
  }

  private static String excludes(String centos, String elsewhere) {
    Step step = TalkFixture.step(TalkFixture.input(), "install.exclude");
    List<EditFile> edits =
        step.actions(StageFixture.ALICE).stream()
            .map(action -> (EditFile) ((OnlyIf) action).then().getFirst())
            .toList();
    var answers =
        Map.of(
            FileScripts.stateOf(edits.getFirst()).name(), new Facts.Answer(0, centos),
            FileScripts.stateOf(edits.getLast()).name(), new Facts.Answer(0, elsewhere));
    var facts = new Facts("alice", answers);
    return StageFixture.described(step.check(StageFixture.ALICE, facts, Map.of("alice", facts)));
  }

  @Test
  void selinuxIsLeftAloneWhereTheSpecSaysSo() {
    Plan plan = Plans.installation(TalkFixture.input(", \"selinux\": \"unchanged\""));

    List<String> ids = plan.steps().stream().map(step -> step.id().value()).toList();
    assertThat(ids).contains("ossettings.selinux-unchanged").doesNotContain("ossettings.selinux");
  }

  @Test
  void noTwoStepsAskDifferentQuestionsUnderOneName() {
    var questions = new HashMap<String, Probe>();
    for (Plan plan :
        List.of(
            Plans.installation(TalkFixture.input()), Plans.removal(TalkFixture.input(), true))) {
      for (Step step : plan.steps()) {
        for (Probe probe : step.probes(StageFixture.ALICE)) {
          Probe other = questions.putIfAbsent(probe.name(), probe);
          assertThat(other).as(probe.name()).isIn(null, probe);
        }
      }
    }
    assertThat(questions).hasSizeGreaterThan(20);
  }

  @ParameterizedTest(name = "bob has {0}, Heartbeat {1}")
  @CsvSource({
    "eth0, false, true, stage.missing.file",
    "eth0, true, true, stage.missing.file",
    "ens18, false, false, stage.missing.file",
    "ens18, true, false, stage.missing.restart-for-interface"
  })
  void ofBothNodes(String bobs, boolean heartbeat, boolean bound, String why) {
    PlatformName platform = heartbeat ? PlatformName.EL6_HEARTBEAT : PlatformName.DEBIAN_COROSYNC;
    PlanInput input =
        StageFixture.input(
            platform, talk -> talk.replaceFirst("(?s)(\"bob\".*?)eth0", "$1" + bobs));
    Step step =
        TalkFixture.step(
            input, heartbeat ? "pacemaker.slides-configuration" : "pacemaker.configuration");

    var file = (WriteFile) step.actions(StageFixture.ALICE).getLast();
    assertThat(file.content().shown().contains(" nic=\"eth0\"")).isEqualTo(bound);
    StepState state =
        StageFixture.check(step, StageFixture.ALICE, Map.of("file", "0 differs", "crm-nic", "0"));
    assertThat(((StepState.Missing) state).why().key()).isEqualTo(why);
  }
}
