package futago.stage.install;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.Dnf;
import futago.platform.Repositories;
import futago.spec.Source;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Configures the package repositories on Enterprise Linux 8 and later.
final class ElSources {
  static final String PGDG_ARCHIVE = "/etc/yum.repos.d/futago-pgdg-archive.repo";

  private final PlanInput input;
  private final RequiredPackages packages;
  private final Repositories repositories;

  ElSources(PlanInput input) {
    this.input = input;
    this.packages = new RequiredPackages(input);
    this.repositories = input.platform().repositories().orElseThrow();
  }

  List<Step> inOrder() {
    return StepBuilder.inOrder(
        kernel(),
        addOn(),
        builder(),
        repository(
            "pgdg",
            "https://download.postgresql.org/pub/repos/yum/keys/PGDG-RPM-GPG-KEY-RHEL",
            KeyFingerprint.PGDG_RHEL,
            repositories.pgdg(),
            packages.postgresql()),
        archive(),
        onePostgresql(),
        // ELRepo provides DRBD.
        repository(
            "elrepo",
            "https://www.elrepo.org/RPM-GPG-KEY-v2-elrepo.org",
            KeyFingerprint.ELREPO_V2,
            repositories.elrepo(),
            packages.drbd()),
        InstallSteps.refresh(input));
  }

  /// Checks that the node's kernel can load ELRepo's DRBD module. Every remedy needs a reboot, and
  /// Secure Boot needs console access, so this is left to the user.
  private static StepBuilder kernel() {
    // The module is not built for Oracle's UEK kernel. With Secure Boot, the kernel only loads
    // modules signed by an enrolled key. If DRBD is already installed, an update might have added a
    // kernel that has no module yet, so DRBD would be missing after a reboot.
    Probe problem =
        Probe.text(
            "kernel-against-drbd",
            "((next|restart) \\S+|uek|secure-boot)?",
            CommonProbes.shell("kernel-against-drbd", Map.of()));
    return StepBuilder.of("install.kernel")
        .verificationOnly()
        .probing(problem)
        .rule(context -> kernelConflict(context, context.text(problem)))
        .orFound(_ -> Message.of("stage.found.kernel"))
        .runs(Run.asRoot("uname", "-r"));
  }

  private static Optional<StepState> kernelConflict(CheckContext context, String problem) {
    return switch (problem) {
      case "" -> Optional.empty();
      case "uek" -> context.refused("stage.conflict.uek");
      case "secure-boot" -> context.refused("stage.conflict.secure-boot");
      default -> {
        String[] fields = problem.split(" ", 2);
        yield context.refused("stage.conflict." + fields[0] + "-kernel", fields[1]);
      }
    };
  }

  /// Enables the High Availability repository. On RHEL, it requires a subscription with that
  /// add-on, which only an administrator can obtain.
  private StepBuilder addOn() {
    return enableStep(
        "install.add-on",
        repositories.addOn(),
        "highavailability",
        isSubscribed(repositories) ? "stage.conflict.subscription" : "stage.conflict.add-on");
  }

  /// Enables the CodeReady Builder repository, which has DRBD's SELinux policy.
  private StepBuilder builder() {
    return enableStep(
            "install.builder",
            repositories.builder(),
            "codeready-builder",
            "stage.conflict.builder")
        .plannedIf(!repositories.builder().isEmpty());
  }

  /// Returns a step that enables one of the distribution's repositories.
  ///
  /// @param like a substring that identifies equivalent repositories with other names
  /// @param notOffered the message key to use if there is no such repository
  private StepBuilder enableStep(String id, String repository, String like, String notOffered) {
    Probe state =
        Probe.yesOrNo(
            id.replace("install.", ""),
            "on|off",
            "",
            CommonProbes.shell("repository-state", Map.of("name", repository, "like", like)));
    return StepBuilder.of(id)
        .probing(state, packages.installed())
        .doneWhen(context ->
            context.text(state).equals("on")
                || packages.missing(packages.cluster(), context).isEmpty())
        .missingIf(context -> !context.text(state).isEmpty(), "stage.missing.add-on", repository)
        .orRefused(notOffered, repository)
        .runs(enable(repositories, repository));
  }

  private static boolean isSubscribed(Repositories repositories) {
    return repositories.enable().contains("subscription-manager");
  }

  /// Enables the High Availability repository on a node or on the witness.
  static List<Action> enable(Repositories repositories) {
    return enable(repositories, repositories.addOn());
  }

  private static List<Action> enable(Repositories repositories, String repository) {
    var enable = new ArrayList<>(repositories.enable());
    enable.add(repository);
    var actions = new ArrayList<Action>();
    if (!isSubscribed(repositories)) {
      actions.addAll(Dnf.runWhenUnlocked("dnf", "-y", "install", "dnf-command(config-manager)"));
    }
    actions.add(Run.asRoot(enable.toArray(String[]::new)).withRetries());
    return actions;
  }

  /// Adds a third-party repository after verifying the fingerprint of its signing key. To use a
  /// mirror, the administrator creates a `.repo` file of that name beforehand.
  ///
  /// @param name the prefix of the repository's files in `/etc/yum.repos.d`
  /// @param key the URL of the signing key
  /// @param release the URL of the package that adds the repository
  /// @param needed the packages that come from the repository
  private StepBuilder repository(
      String name, String key, KeyFingerprint fingerprint, String release, List<String> needed) {
    Probe isKnown = Probe.yesOrNo("repository-" + name, hasRepoFile(name));
    FetchedSource file =
        FetchedSource.asFile(new Source(new Source.OnServer(key), Optional.empty()));
    List<Action> actions = new ArrayList<>(file.actions());
    actions.add(
        new OnlyIf(
            Message.of("stage.condition.no-gpg"),
            Run.script("! command -v gpg >/dev/null"),
            Dnf.runWhenUnlocked("dnf", "-y", "install", "gnupg2")));
    actions.add(fingerprint.verify(file.argument()));
    actions.add(Run.asRoot("rpm", "--import", file.argument()));
    // By default, dnf does not check the signature of a package given by URL. PGDG's release
    // package is signed with this key; the signer of ELRepo's is not verified here.
    actions.addAll(
        fingerprint.equals(KeyFingerprint.PGDG_RHEL)
            ? Dnf.runWhenUnlocked("dnf", "-y", "--setopt=localpkg_gpgcheck=1", "install", release)
            : Dnf.runWhenUnlocked("dnf", "-y", "install", release));
    return StepBuilder.of("install." + name + "-repository")
        .probing(isKnown, packages.installed())
        .doneWhen(context -> context.yes(isKnown))
        .rule(context -> packages.state(needed, context))
        .runs(actions);
  }

  private StepBuilder archive() {
    String version = input.spec().postgresql().version();
    Optional<String> url = repositories.pgdgArchive(version);
    return StepBuilder.of("install.pgdg-archive")
        .plannedIf(url.isPresent())
        .probing(packages.installed())
        .doneWhen(context -> packages.missing(packages.postgresql(), context).isEmpty())
        .runs(_ ->
            List.of(
                WriteFile.text(
                    PGDG_ARCHIVE,
                    input.configuration(
                        "pgdg-archive.repo",
                        Map.of("version", version, "url", url.orElseThrow())))));
  }

  /// Returns a shell fragment that checks whether a repository's `.repo` file exists.
  static String hasRepoFile(String name) {
    return "for each in /etc/yum.repos.d/%s*; do [ -e \"$each\" ]; exit; done".formatted(name);
  }

  /// Prevents the distribution's PostgreSQL from replacing PGDG's. Up to release 9, it is a dnf
  /// module that hides other packages. Since release 10, its packages have the same names but
  /// different directories.
  private StepBuilder onePostgresql() {
    String appStream = repositories.appStream();
    var other = new OtherDatabases(input);
    // Read the setting from the files in which dnf stores it.
    Probe isOut =
        Probe.yesOrNo(
            "one-postgresql",
            appStream.isEmpty()
                ? """
                [ -e /etc/dnf/modules.d/postgresql.module ] || exit 1
                grep -q '^state *= *disabled' /etc/dnf/modules.d/postgresql.module
                """
                : """
                section=$(sed -n '/^\\[%s\\]/,/^\\[/p' /etc/yum.repos.d/*.repo) || exit 2
                echo "$section" | grep -q '^excludepkgs *=.*postgresql'
                """
                    .formatted(appStream));
    return StepBuilder.of("install.one-postgresql")
        .probing(isOut, packages.installed(), other.probe())
        .rule(other::conflict)
        .doneWhen(context -> context.yes(isOut))
        .rule(context -> packages.state(packages.postgresql(), context))
        .runs(
            appStream.isEmpty()
                ? Dnf.runWhenUnlocked("dnf", "-qy", "module", "disable", "postgresql")
                : List.of(
                    Run.asRoot(
                        "dnf",
                        "config-manager",
                        "--save",
                        "--setopt=" + appStream + ".excludepkgs=postgresql*")));
  }
}
