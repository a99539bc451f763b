package futago.cli.build;

import futago.cli.ask.LoginQuestions;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.context.RemoteFailures;
import futago.platform.Platform;
import futago.remote.RemoteException;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.EnvironmentCredentials;
import futago.site.ConnectFailedException;
import futago.site.FutagoVersion;
import futago.site.Site;
import futago.site.UnfitSpecException;
import futago.spec.ClusterSpec;
import futago.spec.FencingSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.Survey;
import java.util.List;

/// Both hosts as the command line reaches them: questions go to the terminal, failures become exit
/// statuses.
final class CliSite {
  private CliSite() {}

  /// Connects to both hosts and looks at them.
  ///
  /// @param acceptHostKeys whether to trust host keys that are seen for the first time
  /// @throws CliFailure if a host cannot be connected to, telling of both if both cannot, or if the
  ///   spec cannot be built on what they run
  /// @throws RemoteException if a connection broke
  /// @throws Survey.UnsupportedHostException if no cluster can be built on the hosts
  static Site open(Cli cli, ClusterSpec spec, boolean acceptHostKeys)
      throws CliFailure, RemoteException, InterruptedException, Survey.UnsupportedHostException {
    return open(cli, spec, acceptHostKeys, false);
  }

  /// The same to take the cluster down, which a witness that is gone does not hinder.
  static Site openToRemove(Cli cli, ClusterSpec spec, boolean acceptHostKeys)
      throws CliFailure, RemoteException, InterruptedException, Survey.UnsupportedHostException {
    return open(cli, spec, acceptHostKeys, true);
  }

  private static Site open(
      Cli cli, ClusterSpec spec, boolean acceptHostKeys, boolean withoutSilentWitness)
      throws CliFailure, RemoteException, InterruptedException, Survey.UnsupportedHostException {
    var questions = new LoginQuestions(cli, acceptHostKeys);
    Credentials credentials =
        new EnvironmentCredentials(cli.context().environment()).orElse(questions);
    try {
      return Site.open(cli.context().connector(), spec, credentials, questions);
    } catch (ConnectFailedException e) {
      if (withoutSilentWitness && e.isOnlySilenceOf(WitnessSpec.NAME)) {
        cli.tell("cli.remove.witness-silent", spec.witness().orElseThrow().address());
        return open(cli, spec.withoutWitness(), acceptHostKeys, false);
      }
      throw failure(e.failures(), questions);
    } catch (UnfitSpecException e) {
      throw SpecFile.unfit(spec, e.platform(), e.problems());
    }
  }

  /// A password that nobody could be asked for is a matter of how Futago was called.
  static CliFailure failure(List<RemoteException> failures, LoginQuestions questions) {
    CliFailure failure = RemoteFailures.of(failures);
    boolean onlyUnasked =
        failures.stream().allMatch(each -> questions.wereUnansweredFor(each.node()));
    return onlyUnasked ? new CliFailure(ExitStatus.BAD_INPUT, failure.troubles()) : failure;
  }

  /// Says on standard error what a person should see to at some time.
  static void remind(Cli cli, ClusterSpec spec) {
    if (FutagoVersion.isOld(cli.context().clock().instant())) {
      cli.tell("cli.old");
    }
    for (NodeSpec node : spec.nodes()) {
      node.fencing().map(FencingSpec::exposed).orElse(List.of()).stream()
          .forEach(option -> cli.tell("cli.exposed", node.name(), option));
    }
  }

  /// Says what was found, and what may come of it.
  static void describe(Cli cli, Site site) {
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
