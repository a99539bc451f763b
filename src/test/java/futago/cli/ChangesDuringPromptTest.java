package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.Consent;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.cli.progress.Style;
import futago.cluster.reading.Example;
import futago.command.Run;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.StepState;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import futago.remote.ScriptedNode;
import futago.stage.StepBuilder;
import futago.text.Message;
import futago.text.Texts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A confirmation on the command line covers only what it named, in the state that it showed.
class ChangesDuringPromptTest {
  private TestCli cli;
  private ScriptedNode alice;
  private ScriptedNode bob;

  private record Discard(Supplier<Step> step) implements Operation {
    @Override
    public String name() {
      return "test";
    }

    @Override
    public Proposal propose(ClusterContext cluster) {
      var stage = new Stage("action", List.of(step.get()));
      return Proposal.ready(new Plan(cluster.spec(), List.of(stage)), List.of())
          .overwriting(Set.of("bob:/dev/sdb"));
    }
  }

  @BeforeEach
  void createCli(@TempDir Path home) {
    cli = new TestCli(home);
    alice = cli.hosts.get("alice");
    bob = cli.hosts.get("bob");
  }

  @ParameterizedTest
  @CsvSource({
    "used 15/main 1 /data|shop, used 15/main 1 /data|shop, 0",
    "used 15/main 1 /data|shop, used 15/main 2 /data|shop, 3",
    "empty 15/main, used 15/main 1 /data|shop, 3",
    "used 15/main 1 /data|shop, used 15/main 1 /data|shop;stopped 13/main 1 /old, 3"
  })
  void applyDropsAClusterOnlyAsItWasBeforeThePrompt(String before, String after, int status)
      throws IOException {
    String file = cli.example();
    cli.connector =
        (host, _, _) ->
            new PassingNode(cli.hosts.get(host.name())) {
              @Override
              public CommandResult run(Run run, OutputListener output)
                  throws RemoteException, InterruptedException {
                String now = cli.questions.isEmpty() ? before : after;
                alice.answers("debian-database-clusters", 0, now.replace(';', '\n'));
                return node.run(run, output);
              }
            };

    TestCli.Result result =
        cli.typing("yes")
            .run("apply", file, "--until", "install", "--confirm", "alice:postgresql/15/main");

    assertThat(result.status()).as(result.toString()).isEqualTo(status);
    assertThat(alice.runs().stream().anyMatch(run -> run.argv().getLast().equals("15/main")))
        .isEqualTo(status == ExitStatus.DONE);
  }

  @Test
  void applyDoesNotRunAPlanThatHasChangedDuringThePrompt() throws IOException {
    cli.duringPrompt = () -> bob.answers("data-mounted", 0, "");

    TestCli.Result result = cli.typing("yes").run("apply", cli.example(), "--until", "install");

    assertThat(result.status()).as(result.toString()).isEqualTo(ExitStatus.REFUSED);
    assertThat(alice.commands()).isEmpty();
  }

  @Test
  void removeRefusesHostsThatRunAnotherCluster() throws IOException {
    alice.answers(
        "applied-spec", 0, "record # Futago: applied spec, format 1\nrecord name=payroll\nend");

    TestCli.Result result = cli.run("remove", cli.example(), "--erase-data", "--confirm", "pgha");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.err()).contains("\"payroll\"");
    assertThat(alice.commands()).isEmpty();
  }

  @Test
  void anOperationDoesNotRunAfterTheActiveNodeHasChanged() throws Exception {
    var standby = new AtomicReference<>(Example.SPEC.secondNode());
    var operation = new Discard(() -> discard().on(standby.get()).always());

    assertThatThrownBy(() -> run(operation, (_, _) -> standby.set(Example.SPEC.firstNode())))
        .isInstanceOf(CliFailure.class);
    assertThat(bob.commands()).isEmpty();

    assertThat(run(operation, (_, _) -> {})).isEqualTo(ExitStatus.DONE);
    assertThat(alice.commands()).containsExactly("discard");
  }

  @Test
  void anOperationDoesNotEraseADiskThatWasExchanged() throws Exception {
    var contents = new AtomicReference<>("ext4");
    Supplier<StepState> conflict =
        () ->
            new StepState.Conflict(
                Message.of("stage.conflict.file-system", "bob", "/dev/sdb", contents.get()),
                "bob:/dev/sdb");
    var operation =
        new Discard(
            () -> discard().on(Example.SPEC.secondNode()).rule(_ -> Optional.of(conflict.get())));

    assertThat(run(operation, (_, _) -> contents.set("xfs"))).isEqualTo(ExitStatus.REFUSED);
    assertThat(bob.commands()).isEmpty();

    assertThat(run(operation, (_, _) -> {})).isEqualTo(ExitStatus.DONE);
    assertThat(bob.commands()).containsExactly("discard");
  }

  private static StepBuilder discard() {
    return StepBuilder.of("action.discard").runs(Run.asRoot("discard"));
  }

  private int run(Operation operation, Consent consent) throws Exception {
    var nowhere = new PrintStream(OutputStream.nullOutputStream());
    var terminal =
        new Cli(cli.typing().context(nowhere, nowhere), Texts.in(Locale.ENGLISH), Style.PLAIN);
    var cluster =
        new ClusterContext(
            Example.SPEC, Example.nodes(() -> alice, () -> bob), Clock.systemUTC(), 1);
    return new OperationRunner(terminal, cluster, new PlanOptions().resumedBy("futago test"))
        .run(operation, consent);
  }
}
