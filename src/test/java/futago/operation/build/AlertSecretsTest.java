package futago.operation.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Secret;
import futago.platform.Platforms;
import futago.remote.CommandResult;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.stage.alert.AlertExample;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests where alert secrets come from, and when the user is prompted for them.
class AlertSecretsTest {
  private static final String HOOK = "https://hooks.slack.com/T0";

  private ClusterSpec spec;
  private String mail;
  private String slack;
  private String all;

  @BeforeEach
  void mailAndSlack() throws Exception {
    spec = AlertExample.spec(AlertExample.MAIL_AND_SLACK);
    mail = spec.alerts().channels().getFirst().id();
    slack = spec.alerts().channels().getLast().id();
    all = "secret %s pass word \nsecret %s %s\n".formatted(mail, slack, HOOK);
  }

  @Test
  void whatBothNodesHaveIsNeitherAskedForNorGivenAgain() throws Exception {
    AlertSecrets secrets = with(all, all, Map.of("FUTAGO_ALERT_2", HOOK));
    assertThat(secrets.questions()).isEmpty();
    assertThat(secrets.fresh()).isEmpty();
  }

  @Test
  void aNewNodeGetsTheOthersAndTheEnvironmentComesFirst() throws Exception {
    AlertSecrets secrets = with(all, "absent", Map.of("FUTAGO_ALERT_2", HOOK + "-new "));
    assertThat(secrets.questions()).isEmpty();
    assertThat(secrets.fresh())
        .isEqualTo(Map.of(mail, Secret.of("pass word "), slack, Secret.of(HOOK + "-new")));
  }

  @Test
  void anAddressOfAnotherServerAndASecondLineAreRefused() throws Exception {
    var questions = with("absent", "absent", Map.of()).questions();
    assertThat(questions).hasSize(2).allMatch(AlertSecrets.Question::needed);
    assertThat(questions.getFirst().validate(Secret.of("a\nend .1"))).isPresent();
    assertThat(questions.getLast().validate(Secret.of("https://example.com/T0"))).isPresent();
    assertThat(questions.getLast().validate(Secret.of(""))).isPresent();
    assertThat(questions.getLast().validate(Secret.of(HOOK))).isEmpty();
  }

  @Test
  void whatAServerRefusesIsAskedForAgainAndMayStay() throws Exception {
    String refused =
        all
            + "way\t%s\tfails\t1\talerts.cause.login\t535\nway\t%s\tfails\t1\talerts.cause.away\t7\n"
                .formatted(mail, slack);
    AlertSecrets secrets = with(refused, all, Map.of());
    assertThat(secrets.questions())
        .map(AlertSecrets.Question::variable)
        .containsExactly("FUTAGO_ALERT_1");
    secrets.answer(secrets.questions().getFirst(), Secret.of(""));
    assertThat(secrets.fresh()).isEmpty();
    secrets.answer(secrets.questions().getFirst(), Secret.of("new"));
    assertThat(secrets.fresh()).isEqualTo(Map.of(mail, Secret.of("new")));
  }

  @Test
  void aPasswordIsAskedForAgainOnlyIfAnotherOneCanWork() throws Exception {
    String failing = all + "way\t" + mail + "\tfails\t1\talerts.cause.";

    assertThat(with(failing + "apppassword\t534\n", all, Map.of()).questions()).hasSize(1);
    assertThat(with(failing + "nopassword\t550\n", all, Map.of()).questions()).isEmpty();
    assertThat(with(failing + "login\tcurl 67, 550: 550 5.7.30\n", all, Map.of()).questions())
        .isEmpty();
  }

  private AlertSecrets with(String alice, String bob, Map<String, String> environment)
      throws Exception {
    var setUp = new Facts("alice", Map.of("alerts-set-up", new Facts.Answer(0, "")));
    return new AlertSecrets(
        new Site(
            Map.of("alice", node("alice", alice), "bob", node("bob", bob)),
            new HostSurvey(spec, Map.of("alice", setUp)),
            Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
            Map.of()),
        environment);
  }

  private static RemoteNode node(String name, String said) {
    return new ScriptedNode(name).on("futago-alert", (_, _) -> new CommandResult(0, said, ""));
  }
}
