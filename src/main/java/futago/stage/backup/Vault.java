package futago.stage.backup;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Template;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.Target;
import futago.platform.program.NodeLibrary;
import futago.spec.ClusterSpec;
import futago.spec.WitnessRepository;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The service on the witness that protects the [WitnessRepository] from the nodes. Each cluster
/// has its own copy of the program, because their versions of Futago can differ.
public record Vault(PlanInput input) {
  /// Where the vaults are in the repository, because a hard link cannot leave its file system.
  static final String VAULTS = "kept";

  static final String MAIN = "futago-vault.sh";

  /// The main file is written after its parts.
  static final List<String> PARTS =
      List.of(
          "settings.sh",
          "ages.sh",
          "common.sh",
          "generations.sh",
          "files.sh",
          "lists.sh",
          "status.sh",
          "rewind.sh",
          MAIN);

  private static final String PROGRAMS = "/usr/local/lib/futago-vault";

  /// The first pass looks at every file of the repository.
  private static final Duration FIRST_PASS = Duration.ofHours(1);

  /// Returns the file that the nodes read, relative to the repository.
  static String statusFile(ClusterSpec spec) {
    return VAULTS + "/" + spec.name() + "/status";
  }

  static String directoryOf(ClusterSpec spec) {
    return vault(WitnessRepository.DIRECTORY, spec.name());
  }

  static String programOf(ClusterSpec spec) {
    return PROGRAMS + "/" + spec.name() + "/" + MAIN;
  }

  /// Returns the values of the program's templates.
  static Map<String, Object> settings(
      String cluster, int keepDays, String account, String repository, String work) {
    return Map.of(
        "cluster", cluster,
        "keepDays", keepDays,
        "account", account,
        "repository", repository,
        "vault", vault(repository, cluster),
        "work", work,
        "program", PROGRAMS + "/" + cluster + "/" + MAIN);
  }

  static String render(String part, Map<String, Object> values) {
    return Template.render(NodeLibrary.resource("vault", part), values);
  }

  private static String vault(String repository, String cluster) {
    return repository + "/" + VAULTS + "/" + cluster;
  }

  private String cluster() {
    return input.spec().name();
  }

  private String directory() {
    return PROGRAMS + "/" + cluster();
  }

  private String program() {
    return programOf(input.spec());
  }

  private String serviceName() {
    return "futago-vault-" + cluster();
  }

  private String unit() {
    return "/etc/systemd/system/" + serviceName() + ".service";
  }

  private List<WriteFile> files() {
    Map<String, Object> values =
        settings(
            cluster(),
            input.spec().backup().orElseThrow().keepDays(),
            WitnessRepository.USER,
            WitnessRepository.DIRECTORY,
            "/run/" + serviceName());
    var files = new ArrayList<WriteFile>();
    for (String part : PARTS) {
      files.add(
          WriteFile.text(directory() + "/" + part, render(part, values))
              .with(part.equals(MAIN) ? FileMode.EXECUTABLE : FileMode.PUBLIC));
    }
    files.add(WriteFile.text(unit(), Template.render("vault/futago-vault.service", values)));
    return files;
  }

  private NodeService service() {
    Stream<String> parts = PARTS.stream().map(part -> directory() + "/" + part);
    return new NodeService(
        input, serviceName(), directory(), Stream.concat(parts, Stream.of(unit())).toList());
  }

  /// These precede the nodes' program, so that the witness knows of a shorter retention first.
  ///
  /// @param filling the steps that give a new vault its files
  List<Step> installation(List<Step> filling) {
    if (!WitnessRepository.isUsedBy(input.spec())) {
      return List.of();
    }
    StepBuilder start =
        service().start(StepBuilder.of("backup.vault-service").on(Target.WITNESS), "vault-runs");
    return Stream.of(
            StepBuilder.inOrder(programFiles()), filling, StepBuilder.inOrder(firstPass(), start))
        .flatMap(List::stream)
        .toList();
  }

  private StepBuilder programFiles() {
    var actions = new ArrayList<Action>();
    actions.add(Run.asRoot("install", "-d", "-m", "0755", PROGRAMS, directory()));
    actions.addAll(files());
    return StepBuilder.of("backup.vault-program").on(Target.WITNESS).runs(actions);
  }

  private StepBuilder firstPass() {
    Probe isChecked =
        Probe.yesOrNo("vault-checked", "[ -e %s/checked ]".formatted(directoryOf(input.spec())));
    return StepBuilder.of("backup.vault")
        .on(Target.WITNESS)
        .probing(isChecked)
        .doneWhen(context -> context.yes(isChecked))
        .orMissing("backups.missing.not-yet")
        .runs(Run.asRoot(program(), "check").within(FIRST_PASS));
  }

  /// Revokes the nodes' key, and ends the protection. The backups stay.
  public StepBuilder removal() {
    var actions = new ArrayList<Action>();
    actions.add(
        WitnessAccount.revocation(input.spec())
            .withBrief(
                Message.of("stage.brief.backup-revoke"),
                "sed -i '/ futago-%s$/d' ~%s/.ssh/authorized_keys"
                    .formatted(cluster(), WitnessRepository.USER)));
    actions.add(service().stop());
    actions.add(Run.script("[ ! -e \"$1\" ] || \"$1\" retire", program()).within(FIRST_PASS));
    actions.addAll(service().removeFiles());
    actions.add(Run.script("[ ! -d \"$1\" ] || rmdir \"$1\"", directory()));
    // A cluster of 1.0.0 has only the key.
    return StepBuilder.removal(
            "remove.vault",
            "[ -d %s ] || { %s; }".formatted(directory(), WitnessAccount.hasKeyOf(input.spec())))
        .plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .runs(actions);
  }
}
