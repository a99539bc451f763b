package futago.stage.backup;

import futago.command.Action;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Template;
import futago.engine.Step;
import futago.engine.Target;
import futago.platform.Platform;
import futago.spec.ClusterSpec;
import futago.spec.OffsiteLocation;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the backups of a lost cluster through a machine that has none of Futago's programs yet.
///
/// @param password the password of the location
/// @param key the encryption key, of which the machine learns only a name
public record OffsiteRecovery(OffsiteLocation place, Secret password, Secret key) {
  /// Checks whether a machine can run the commands.
  public static final Probe HAS_RCLONE =
      Probe.yesOrNo("rclone", "command -v rclone >/dev/null || exit 1");

  private static final long END_OF_TIME = 99_999_999_999L;

  /// Returns the actions that install rclone.
  public static List<Action> rcloneInstallation(Platform platform) {
    return Stream.concat(
            platform.packages().refresh().stream(),
            platform.packages().install(List.of("rclone")).stream())
        .toList();
  }

  static StepBuilder rclone(String id, Platform platform) {
    return StepBuilder.of(id)
        .on(Target.WITNESS)
        .probing(HAS_RCLONE)
        .doneWhen(context -> context.yes(HAS_RCLONE))
        .orMissing("stage.missing.packages", "rclone")
        .runs(rcloneInstallation(platform));
  }

  /// Returns the command whose output [StoredSpec#find] reads.
  public Run readSpecs() {
    return call("configurations");
  }

  /// Returns the steps that fill the repository of a new witness. They follow the vault's program.
  ///
  /// @param isRequired whether they also fail if the destination has no copy
  List<Step> fetch(ClusterSpec spec, Platform platform, RestorePoint target, boolean isRequired) {
    long time = target.moment().map(ZonedDateTime::toEpochSecond).orElse(END_OF_TIME);
    Run fetch =
        call(
                isRequired ? "fetch" : "refetch",
                spec.name(),
                Vault.directoryOf(spec),
                Vault.programOf(spec),
                Long.toString(time))
            .within(Run.NO_DEADLINE)
            .withBrief(
                Message.of("offsite.brief.fetch"),
                "rclone copy OFFSITE:futago-%s/COPY %s"
                    .formatted(spec.name(), Vault.directoryOf(spec)));
    return StepBuilder.inOrder(
        rclone("backup.rclone", platform), OffsiteOutput.step("backup.fetch").always().runs(fetch));
  }

  static String script(OffsiteLocation place) {
    return Stream.of("location", "remote", "recovery")
        .map(part -> Template.render("offsite/" + part + ".sh", OffsiteProgram.location(place)))
        .collect(Collectors.joining());
  }

  private Run call(String verb, String... arguments) {
    Stream<String> shell =
        Stream.of(
            "unshare", "--mount", "bash", "-c", script(place), "futago", verb, BackupKey.id(key));
    return Run.asRoot(Stream.concat(shell, Stream.of(arguments)).toList())
        .withInput(OffsiteProgram.input(password));
  }
}
