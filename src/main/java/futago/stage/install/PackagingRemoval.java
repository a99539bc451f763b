package futago.stage.install;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Run;
import futago.stage.CommonProbes;
import futago.stage.NodePaths;
import futago.stage.StepBuilder;
import java.util.List;
import java.util.stream.Stream;

/// The last uninstall step, which restores the distribution's packaging defaults and deletes
/// Futago's state files. It keeps the copies of replaced files (`backup`), the marker of the data
/// disk (`disk`) and the installed packages.
public final class PackagingRemoval {
  private PackagingRemoval() {}

  /// Returns the step for current distributions, where PostgreSQL's packages can create a default
  /// database cluster again.
  public static StepBuilder step() {
    return step(
        CommonProbes.isOurs(DebianSources.CREATE_CLUSTER),
        List.of(
            DebianSources.CREATE_CLUSTER,
            DebianSources.KEPT_PACKAGES,
            DebianSources.PGDG_SOURCES,
            ElSources.PGDG_ARCHIVE),
        "");
  }

  /// Returns the step for the systems of the 2014 talk, where the distribution's Pacemaker can be
  /// installed again.
  public static StepBuilder stepOfTalk() {
    return step(
        "[ -e %1$s/original%2$s ] || [ -e %1$s/original%3$s ]"
            .formatted(NodePaths.STATE, TalkPackages.CENTOS, TalkPackages.ALL),
        List.of(TalkPackages.CENTOS, TalkPackages.ALL),
        " " + NodePaths.STATE + "/sources");
  }

  private static StepBuilder step(String existsScript, List<String> files, String extraPaths) {
    Run deleteState =
        Run.script(
            """
            rm -rf /etc/futago %1$s/original %1$s/absent%2$s %1$s/postgresql-reached
            [ ! -d %1$s ] || rmdir --ignore-fail-on-non-empty %1$s
            """
                .formatted(NodePaths.STATE, extraPaths));
    return StepBuilder.removal(
            "remove.traces",
            "[ -d /etc/futago ] || [ -e %s/postgresql-reached ] || %s"
                .formatted(NodePaths.STATE, existsScript))
        .runs(
            Stream.concat(files.stream().map(FileScripts::restore), Stream.of(deleteState))
                .<Action>map(each -> each)
                .toList());
  }
}
