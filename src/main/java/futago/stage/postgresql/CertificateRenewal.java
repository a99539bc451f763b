package futago.stage.postgresql;

import futago.command.Action;
import futago.engine.StepState;
import futago.engine.Target;
import futago.spec.Networks;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import java.util.ArrayList;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reissues Futago's self-signed certificate when the virtual IP or the cluster name changes. The
/// key stays the same. A certificate that the user installed is never replaced.
record CertificateRenewal(PlanInput input) {
  /// Futago's certificate is self-signed, valid for a century, and has exactly these names. One
  /// without the last name is current too, because clients might have pinned it.
  private static final Pattern OURS =
      Pattern.compile(
          """
          subject= ?CN ?= ?(?<name>\\S+)
          issuer= ?CN ?= ?\\k<name>
          notAfter=.* 2[1-9]\\d\\d GMT
          X509v3 Subject Alternative Name:
          DNS:\\k<name>, IP Address:(?<address>[^\\s,]+)(?:, DNS:(?<alias>\\S+))?\
          """);

  StepBuilder step() {
    var server = new Server(input);
    var actions = new ArrayList<Action>();
    actions.add(new Encryption(input.spec(), input.dataDirectory()).renewal());
    actions.add(PostgresqlSteps.reloadIfRunning(input));
    return StepBuilder.of("postgresql.certificate")
        .plannedIf(server.canBeQueried() && input.hosts().hasDatabase())
        .on(Target.ACT)
        .probing(server.probe())
        .rule(context -> outdated(server.report(context.facts()).certificate()))
        .orDone()
        .runs(actions);
  }

  private static boolean hasOtherName(Matcher certificate) {
    String alias = certificate.group("alias");
    return alias != null && !Networks.isSameAddress(alias, certificate.group("address"));
  }

  private Optional<StepState> outdated(String certificate) {
    Matcher ours = OURS.matcher(certificate);
    if (!ours.matches() || hasOtherName(ours)) {
      return Optional.empty();
    }
    String name = input.spec().name();
    String address = input.spec().virtualIp().address();
    boolean current =
        ours.group("name").equals(name) && Networks.isSameAddress(ours.group("address"), address);
    return current
        ? Optional.empty()
        : Optional.of(
            StepState.missing(
                "stage.missing.certificate-names",
                ours.group("name"),
                ours.group("address"),
                name,
                address));
  }
}
