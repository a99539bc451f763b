package futago.cli.plan;

import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.context.RemoteFailures;
import futago.local.FutagoVersion;
import futago.operation.build.ConnectFailedException;
import futago.operation.build.HostSurvey;
import futago.operation.build.IncompatibleSpecException;
import futago.operation.build.Site;
import futago.platform.Platform;
import futago.remote.RemoteException;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.EnvironmentCredentials;
import futago.spec.ClusterSpec;
import futago.spec.FencingSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import java.util.List;

/// Opens a {@link Site} for the CLI: prompts go to the terminal, and failures become exit statuses.
public final class CliSite {
  private CliSite() {}

  /// Connects to both hosts and surveys them.
  ///
  /// @param acceptHostKeys whether to trust previously unknown host keys
  /// @throws CliFailure if a connection fails (all failed hosts are listed), or if the spec is
  ///   incompatible with the hosts' platform
  /// @throws RemoteException if an established connection is lost
  /// @throws HostSurvey.UnsupportedHostException if the hosts are not supported
  public static Site open(Cli cli, ClusterSpec spec, boolean acceptHostKeys)
      throws CliFailure,
          RemoteException,
          InterruptedException,
          HostSurvey.UnsupportedHostException {
    return open(cli, spec, acceptHostKeys, false);
  }

  /// Opens the site for removing the cluster, which tolerates an unreachable witness.
  public static Site openToRemove(Cli cli, ClusterSpec spec, boolean acceptHostKeys)
      throws CliFailure,
          RemoteException,
          InterruptedException,
          HostSurvey.UnsupportedHostException {
    return open(cli, spec, acceptHostKeys, true);
  }

  private static Site open(
      Cli cli, ClusterSpec spec, boolean acceptHostKeys, boolean withoutSilentWitness)
      throws CliFailure,
          RemoteException,
          InterruptedException,
          HostSurvey.UnsupportedHostException {
    var questions = new LoginPrompts(cli, acceptHostKeys);
    Credentials credentials =
        new EnvironmentCredentials(cli.context().environment()).orElse(questions);
    try {
      return Site.open(cli.context().connector(), spec, credentials, questions);
    } catch (ConnectFailedException e) {
      if (withoutSilentWitness && e.isOnlyUnreachable(WitnessSpec.NAME)) {
        cli.report("cli.remove.witness-silent", spec.witness().orElseThrow().address());
        return open(cli, spec.withoutWitness(), acceptHostKeys, false);
      }
      throw failure(e.failures(), questions);
    } catch (IncompatibleSpecException e) {
      throw SpecFile.unfit(spec, e.platform(), e.problems());
    }
  }

  /// Converts connection failures to a CLI failure. A password that could not be prompted for
  /// counts as a usage error.
  public static CliFailure failure(List<RemoteException> failures, LoginPrompts questions) {
    CliFailure failure = RemoteFailures.of(failures);
    boolean onlyUnasked =
        failures.stream().allMatch(each -> questions.wereUnansweredFor(each.node()));
    return onlyUnasked ? new CliFailure(ExitStatus.BAD_INPUT, failure.errors()) : failure;
  }

  /// Warns on standard error about an outdated Futago and about secrets stored in fence device
  /// options.
  public static void printWarnings(Cli cli, ClusterSpec spec) {
    if (FutagoVersion.isOld(cli.context().clock().instant())) {
      cli.report("cli.old");
    }
    for (NodeSpec node : spec.nodes()) {
      node.fencing().map(FencingSpec::exposedSecrets).orElse(List.of()).stream()
          .forEach(option -> cli.report("cli.exposed", node.name(), option));
    }
  }

  /// Prints the detected platform, and a note if the PostgreSQL version is not the distribution's
  /// default.
  public static void describe(Cli cli, Site site) {
    ClusterSpec spec = site.survey().spec();
    Platform platform = site.platform();
    cli.out(
        cli.text(
            "cli.hosts.found",
            spec.act().name(),
            spec.sby().name(),
            platform.title(),
            site.survey().act().name()));
    if (!spec.postgresql().version().equals(platform.distributionPostgresql())) {
      cli.out(
          cli.text(
              "cli.hosts.other-postgresql",
              spec.postgresql().version(),
              platform.title(),
              platform.distributionPostgresql()));
    }
  }
}
