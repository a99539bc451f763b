package futago.stage.verify;

import futago.command.Action;
import futago.command.Content;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Secret;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.Target;
import futago.platform.DiskProgram;
import futago.platform.ResourceNames;
import futago.platform.Superuser;
import futago.spec.NodeSpec;
import futago.stage.AppliedSpec;
import futago.stage.CommonProbes;
import futago.stage.Inspections;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Waits;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// Verifies that the cluster accepts writes and can switch over (slide "動作確認"). A verified
/// configuration is not verified again, so a later run with no changes causes no switchover.
public final class VerifySteps {
  /// A role cannot be dropped while it has the privilege to connect.
  private static final String DROP_ROLE =
      "DO $$BEGIN DROP OWNED BY futago_verify; DROP ROLE futago_verify;"
          + " EXCEPTION WHEN undefined_object THEN END$$";

  private static final String MARK = NodePaths.STATE + "/verified";

  /// Succeeds if the node has ever been verified, with any configuration.
  private static final Probe BEFORE = Probe.yesOrNo("verified-before", "[ -e " + MARK + " ]");

  /// The libpq password file for the test role, with mode 0600 in a directory that only root can
  /// write to. psql cannot read a password from standard input, and the environment is not safe.
  private static final String PASSWORD_FILE = "/var/run/futago.pgpass";

  private static final String ROW_IS_THERE =
      "SELECT 1 / count(*) AS row_is_there FROM public.futago_verify";

  /// The switchover timeout. 35 s was measured on emulated machines.
  private static final int SWITCHOVER_SECONDS = 300;

  private final PlanInput input;
  private final String port;
  private final String files;
  private final Probe verified;

  public VerifySteps(PlanInput input) {
    this.input = input;
    this.port = Integer.toString(input.spec().postgresql().port());
    // A change to any of these files requires a new verification, unless only the name of the
    // data disk has changed at a reboot.
    this.files =
        "sed '%s' %s /etc/drbd.d/*.res %s"
            .formatted(
                DiskProgram.RESTORE_NAME,
                input.platform().membership().configuration(),
                NodePaths.resources(input.platform()));
    this.verified = CommonProbes.matchesRecordedDigest("verified", files, MARK);
  }

  public List<Step> inOrder() {
    return List.of(
        verificationStep("verify.online")
            .showsOn(input.act(), Inspections.CRM_MON)
            .maySkip()
            .runs(Waits.bothOnline(input)),
        verificationStep("verify.replication")
            .showsOn(input.act(), Inspections.replication(input))
            .maySkip()
            .runs(Waits.upToDateOnBoth(input)),
        write(),
        // The targets come from the spec, because an interrupted run can leave the database on
        // either node, or on its way to one.
        switchOver("verify.switchover", input.spec().peerOf(input.spec().firstNode())),
        switchOver("verify.switch-back", input.spec().firstNode()),
        cleanUp(),
        recordSpec());
  }

  /// Records the applied spec, which a later `check` compares with `cluster.json`.
  private StepBuilder recordSpec() {
    return StepBuilder.of("verify.record")
        .runs(WriteFile.text(AppliedSpec.RECORD, AppliedSpec.recordOf(input.spec())));
  }

  private StepBuilder verificationStep(String id) {
    return StepBuilder.of(id)
        .probing(verified)
        .doneWhen(context -> context.allYes(verified))
        .orMissing("stage.missing.not-verified");
  }

  /// Writes and reads a row through the virtual IP from the standby node, using a temporary role
  /// and table. Pacemaker decides which node is active at this point.
  private StepBuilder write() {
    String mount = input.spec().drbd().mount();
    return verificationStep("verify.write")
        .runs(node ->
            List.of(
                writePassword(),
                new OnlyIf(
                    Message.of("stage.condition.database-here"),
                    CommonProbes.mounted(mount),
                    List.of(
                        create(),
                        new WaitFor(
                            Message.of("stage.wait.row-there"),
                            onActive("-At", "-p", port, "-c", ROW_IS_THERE),
                            Duration.ofMinutes(5),
                            Duration.ofSeconds(2)))),
                new OnlyIf(
                    Message.of("stage.condition.database-there"),
                    CommonProbes.notMounted(mount),
                    fromStandby(node))));
  }

  private List<Action> fromStandby(NodeSpec node) {
    return List.of(
        new WaitFor(
            Message.of("stage.wait.row-written", input.spec().virtualIp().address()),
            psql("INSERT INTO public.futago_verify (by_host) VALUES ('" + node.name() + "')"),
            Duration.ofMinutes(4),
            Duration.ofSeconds(2)),
        readRow());
  }

  private Run readRow() {
    return psql("SELECT written, by_host FROM public.futago_verify ORDER BY written");
  }

  /// Switches over to the target node, then reads the previously written row through the virtual
  /// IP. This is skipped for a cluster that was verified before: it has clients, and a changed
  /// setting does not justify disconnecting them twice.
  private StepBuilder switchOver(String id, NodeSpec target) {
    return StepBuilder.of(id)
        .probing(verified, BEFORE)
        .doneWhen(context -> context.allYes(verified) || context.allYes(BEFORE))
        .orMissing("stage.missing.not-verified")
        .shows(Inspections.CRM_MON)
        .on(target.equals(input.act()) ? Target.SBY : Target.ACT)
        .runs(
            // Never switch over to a node whose disk is not UpToDate.
            Waits.upToDateOnBoth(input),
            input
                .platform()
                .shell()
                .moveAndWait(
                    ResourceNames.GROUP, ResourceNames.MEMBERS, target.name(), SWITCHOVER_SECONDS),
            new WaitFor(
                Message.of("stage.wait.row-readable", input.spec().virtualIp().address()),
                psql(ROW_IS_THERE),
                Duration.ofMinutes(2),
                Duration.ofSeconds(1)),
            readRow());
  }

  /// Removes the test role, table and password file, and marks both nodes as verified.
  private StepBuilder cleanUp() {
    return verificationStep("verify.tidy-up")
        .runs(
            new OnlyIf(
                Message.of("stage.condition.database-here"),
                CommonProbes.mounted(input.spec().drbd().mount()),
                List.of(drop("DROP TABLE IF EXISTS public.futago_verify"), drop(DROP_ROLE))),
            deletePasswordFile(),
            Run.script(
                "mkdir -p -m 0700 " + NodePaths.STATE + "; " + files + " | sha256sum > " + MARK));
  }

  private String password() {
    return new String(input.secrets().verify().reveal(), StandardCharsets.US_ASCII);
  }

  private Run writePassword() {
    return Run.script("umask 077; cat > " + PASSWORD_FILE)
        .withInput(new Content.Confidential(Secret.of("*:*:*:futago_verify:" + password() + "\n")));
  }

  private static Run deletePasswordFile() {
    return Run.asRoot("rm", "-f", PASSWORD_FILE);
  }

  /// Creates the temporary role and table.
  private Run create() {
    return onActive("-q", "-v", "ON_ERROR_STOP=1", "-p", port)
        .withInput(
            new Content.Confidential(
                Secret.of(
                    """
                    DROP TABLE IF EXISTS public.futago_verify;
                    %s;
                    CREATE ROLE futago_verify LOGIN PASSWORD '%s';
                    GRANT CONNECT ON DATABASE postgres TO futago_verify;
                    CREATE TABLE public.futago_verify (written timestamptz NOT NULL DEFAULT now(), by_host text NOT NULL);
                    GRANT SELECT, INSERT ON public.futago_verify TO futago_verify;
                    """
                        .formatted(DROP_ROLE, password()))));
  }

  private Run drop(String statement) {
    return onActive("-q", "-p", port, "-c", statement);
  }

  private Run onActive(String... options) {
    return Superuser.psql(input.spec(), input.postgresql("psql"), options);
  }

  /// Runs a statement through the virtual IP.
  private Run psql(String sql) {
    List<String> argv =
        List.of(
            "env",
            "PGPASSFILE=" + PASSWORD_FILE,
            "PGCONNECT_TIMEOUT=5",
            input.postgresql("psql"),
            "-X",
            "-At",
            "-v",
            "ON_ERROR_STOP=1",
            "-h",
            input.spec().virtualIp().address(),
            "-p",
            port,
            "-U",
            "futago_verify",
            "-d",
            "postgres",
            "-c",
            sql);
    return Run.asRoot(argv.toArray(String[]::new));
  }
}
