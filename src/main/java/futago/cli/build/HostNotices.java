package futago.cli.build;

import futago.cli.context.Cli;
import futago.local.FutagoVersion;
import futago.operation.build.ExpiringAddresses;
import futago.operation.build.OlderRelease;
import futago.operation.build.Site;
import futago.platform.Platform;
import futago.remote.RemoteException;
import futago.spec.Advice;
import futago.spec.ClusterSpec;

/// What the commands that build a cluster print about Futago, the spec and the hosts.
final class HostNotices {
  private HostNotices() {}

  /// Warns on standard error about an outdated Futago and about secrets stored in fence device
  /// options.
  static void printWarnings(Cli cli, ClusterSpec spec) {
    if (FutagoVersion.isOld(cli.context().clock().instant())) {
      cli.report("cli.old");
    }
    Advice.aboutFenceSecrets(spec)
        .forEach(warning -> cli.report(warning.key(), warning.arguments().toArray()));
  }

  /// Prints the detected platform, a note if the PostgreSQL version is not the distribution's
  /// default, and a warning for each address that expires.
  static void describe(Cli cli, Site site) throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    Platform platform = site.platform();
    cli.out(
        cli.text(
            "cli.hosts.found",
            spec.firstNode().name(),
            spec.secondNode().name(),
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
    OlderRelease.edits(site).ifPresent(edits -> cli.out(cli.texts().format(edits)));
    site.largeDiskNotice().ifPresent(notice -> cli.out(cli.texts().format(notice)));
    ExpiringAddresses.warnings(site).forEach(warning -> cli.out(cli.texts().format(warning)));
  }
}
