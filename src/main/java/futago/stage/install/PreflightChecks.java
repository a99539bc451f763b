package futago.stage.install;

import futago.command.Action;
import futago.command.Content;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WriteFile;
import futago.engine.Diagnosis;
import futago.engine.Step;
import futago.platform.Repositories;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The preflight checks. Each uses one of the host's own tools to predict the outcome of a later
/// step.
///
/// @param later the later steps whose files are validated
record PreflightChecks(PlanInput input, List<Step> later) {
  private static final String FITS = CommonProbes.shell("fits", Map.of());

  /// A single preflight check.
  ///
  /// @param probe prints nothing on success, and exits with status 1 and the tool's message on
  ///   failure; {@link Diagnosis} maps the message to a remedy
  /// @param manualCommand the equivalent command that an administrator would type
  record Check(Probe probe, String manualCommand) {
    Check(String name, String script, String manualCommand) {
      this(Probe.yesOrNo("rehearsal-" + name, "", "(?s).+", script), manualCommand);
    }

    /// Returns the check as a command. An inconclusive result (exit status 2) is not a failure.
    Run run() {
      return Run.script(probe.script())
          .alsoSucceedingWith(2)
          .within(Duration.ofMinutes(5))
          .withBrief(Message.of("stage.brief.rehearsal"), manualCommand);
    }
  }

  /// Returns all checks for a node.
  List<Check> of(NodeSpec node) {
    return Stream.of(
            Stream.of(input.platform().repositories().map(this::withDnf).orElseGet(this::withApt)),
            kernels().stream(),
            image(node).stream(),
            later.stream().flatMap(step -> step.actions(node).stream()).flatMap(this::validateFile))
        .flatMap(each -> each)
        .toList();
  }

  /// Checks for the DRBD module if it ships with the kernel. A separately packaged module has its
  /// own step.
  private Optional<Check> kernels() {
    return input.platform().repositories().isEmpty() && input.platform().drbd().module().isEmpty()
        ? Optional.of(
            new Check("kernels", CommonProbes.shell("rehearse-kernels", Map.of()), "modinfo drbd"))
        : Optional.empty();
  }

  /// Checks the disk space if the backing disk is an image file.
  private Optional<Check> image(NodeSpec node) {
    return input.spec().diskOf(node) instanceof DiskSpec.Image(String path, int sizeMiB)
        ? Optional.of(
            new Check(
                "image",
                FITS
                    + "[ -e %1$s ] || fits %1$s %2$d 'the image takes'"
                        .formatted(Shell.quote(path), sizeMiB),
                "df -h"))
        : Optional.empty();
  }

  /// Validates a DRBD resource file with drbdadm, if drbdadm is already installed.
  private Stream<Check> validateFile(Action action) {
    if (action instanceof WriteFile file
        && file.path().endsWith(".res")
        && file.content() instanceof Content.Text(String text)) {
      String lines =
          text.lines()
              .filter(line -> !line.strip().startsWith("#"))
              .map(Shell::quote)
              .collect(Collectors.joining(" "));
      return Stream.of(
          new Check(
              "resource",
              CommonProbes.shell("rehearse-resource", Map.of("lines", lines)),
              "drbdadm dump --config-file " + file.path()));
    }
    return Stream.empty();
  }

  private String named() {
    return String.join(" ", new RequiredPackages(input).all());
  }

  /// Returns the package names, plus the kernel module's packages if the running kernel lacks it.
  private String wanted() {
    List<String> module = input.platform().drbd().module();
    return named()
        + (module.isEmpty()
            ? ""
            : " $(modinfo drbd >/dev/null 2>&1 || echo %s)".formatted(String.join(" ", module)));
  }

  /// Simulates the installation with apt, including the repository that a later step adds.
  private Check withApt() {
    List<String> archive =
        new DebianSources(input)
            .pgdgSource().stream()
                .map(text -> text.lines().map(Shell::quote).collect(Collectors.joining(" ")))
                .toList();
    return new Check(
        "packages",
        FITS + CommonProbes.shell("rehearse-apt", Map.of("packages", wanted(), "archive", archive)),
        "apt-get --simulate --no-install-recommends install " + named());
  }

  /// Simulates the installation with dnf, including the repositories that later steps add or
  /// enable.
  private Check withDnf(Repositories repositories) {
    String exclude =
        repositories.appStream().isEmpty()
            ? ""
            : "--setopt='%s.excludepkgs=postgresql*'".formatted(repositories.appStream());
    return new Check(
        "packages",
        FITS
            + CommonProbes.shell(
                "rehearse-dnf",
                Map.of(
                    "packages",
                    wanted(),
                    "module",
                    input.platform().drbd().packages().getFirst(),
                    "off",
                    Stream.of(repositories.addOn(), repositories.builder())
                        .filter(each -> !each.isEmpty())
                        .toList(),
                    "exclude",
                    exclude,
                    "archive",
                    repositories.pgdgArchive(input.spec().postgresql().version()).stream().toList(),
                    "new",
                    List.of(
                        plannedRepository(
                            "pgdg", repositories.pgdgPackages(input.spec().postgresql().version())),
                        plannedRepository("elrepo", repositories.elrepoPackages())))),
        "dnf --assumeno install " + named());
  }

  private static Map<String, String> plannedRepository(String name, String address) {
    return Map.of("name", name, "address", address, "known", ElSources.hasRepoFile(name));
  }
}
