package futago.stage.alert;

import futago.cluster.model.Backups;
import futago.cluster.model.OutageCause;
import futago.cluster.model.Requirement;
import futago.cluster.model.Subject;
import futago.cluster.model.WarningType;
import futago.command.Shell;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The entries of the tables that `futago-alert` shares with `status`, quoted for the shell.
record AlertTables(ClusterSpec spec) {

  Map<String, List<String>> values() {
    return Map.of(
        "warnings", warnings(), "consequences", consequences(), "outageCauses", outageCauses());
  }

  private static List<String> warnings() {
    Stream<String> named =
        Stream.of(WarningType.values())
            .filter(type -> !type.key().isEmpty() && !type.problem().isEmpty())
            .map(type -> warning(type.code(), type, type.key()));
    Stream<String> unmet =
        new TreeMap<>(Requirement.TEXTS)
            .entrySet().stream()
                .map(kind ->
                    warning(
                        WarningType.UNMET.code() + "-" + kind.getKey(),
                        WarningType.UNMET,
                        kind.getValue()));
    return Stream.concat(named, unmet).toList();
  }

  private static String warning(String code, WarningType type, String key) {
    return "[%s]=%s".formatted(code, Shell.quote(type.problem() + " " + key));
  }

  private List<String> consequences() {
    boolean hasBackupsOnWitness =
        spec.witness().stream()
            .anyMatch(witness ->
                spec.backup().filter(it -> Backups.isOn(it.to(), witness.address())).isPresent());
    var entries = new ArrayList<String>();
    for (Subject cause : subjects()) {
      String effects =
          subjects().stream()
              .filter(effect -> cause.explains(effect, hasBackupsOnWitness))
              .map(Subject::pattern)
              .collect(Collectors.joining("|"));
      if (!effects.isEmpty()) {
        entries.add(Shell.quote(cause.problem() + " " + effects));
      }
    }
    return entries;
  }

  private List<Subject> subjects() {
    return Subject.all(spec.nodes().stream().map(NodeSpec::name).toList());
  }

  private static List<String> outageCauses() {
    return EnumSet.range(OutageCause.BOTH_OFF, OutageCause.UNKNOWN).stream()
        .map(cause -> Shell.quote(cause.code() + " " + cause.describe("").key()))
        .toList();
  }
}
