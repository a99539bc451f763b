package futago.stage;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.engine.OutputReader;
import futago.engine.StepFailure;
import futago.platform.ExtensionPackages;
import futago.platform.Platform;
import futago.spec.SystemLocale;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps that give both nodes the locales and extensions that the databases need.
///
/// @param version PostgreSQL's major version
public record DatabaseSoftware(Platform platform, String version) {
  private static final String LIST = "(\\S+(\\n|$))*";

  /// Returns the step that generates the missing locales.
  public StepBuilder locales(List<SystemLocale> locales) {
    List<SystemLocale> wanted =
        locales.stream().filter(locale -> !locale.isBuiltIn()).distinct().toList();
    // locale(1) only warns about an unknown locale.
    Probe missing =
        Probe.text(
            "missing-locales",
            LIST,
            """
            command -v locale >/dev/null || exit 2
            for name in %s; do [ -z "$(env LC_ALL="$name" locale 2>&1 >/dev/null)" ] || echo "$name"; done
            """
                .formatted(words(wanted.stream().map(SystemLocale::name))));
    String definitions = platform.repositories().isEmpty() ? "locales" : "glibc-locale-source";
    return StepBuilder.of("install.locales")
        .plannedIf(!wanted.isEmpty())
        .probing(missing)
        .missingIfOutput(missing, "stage.missing.locales")
        .orDone()
        .runs(
            new OnlyIf(
                Message.of("stage.condition.no-locale-definitions"),
                Run.script("[ ! -e /usr/share/i18n/locales/en_US ]"),
                installation(List.of(definitions))),
            Run.script(
                    CommonProbes.shell("generate-locales", Map.of()),
                    wanted.stream().map(SystemLocale::recipe).toList())
                .withBrief(
                    Message.of("stage.brief.locales"),
                    wanted.stream()
                        .map(locale ->
                            locale
                                .recipe()
                                .replaceFirst("(.*):(.*):(.*)", "localedef -i $2 -f $3 $1"))
                        .toArray(String[]::new)));
  }

  /// Returns the probe that prints which of these extensions a node lacks, one per line.
  public Probe missingExtensions(List<String> extensions) {
    return Probe.text(
        "missing-extensions",
        "(?s).*",
        "for name in %s; do [ -e \"%s/$name.control\" ] || echo \"$name\"; done"
            .formatted(words(extensions.stream()), packages().directory()));
  }

  /// Returns the step that installs the packages of the missing extensions. An extension without a
  /// known package must be there already.
  public StepBuilder extensions(List<String> extensions) {
    Probe missing = missingExtensions(extensions);
    List<String> needed =
        extensions.stream()
            .flatMap(name -> packages().packageOf(name).stream())
            .distinct()
            .toList();
    Run sameServer = packages().requireSameServer(needed);
    var actions = new ArrayList<Action>();
    if (!needed.isEmpty()) {
      actions.addAll(platform.packages().refresh());
      actions.add(sameServer);
      actions.addAll(platform.packages().install(needed));
    }
    actions.add(
        Run.asRoot(
            Stream.concat(
                    Stream.of("ls"),
                    extensions.stream()
                        .map(name -> packages().directory() + "/" + name + ".control"))
                .toList()));
    return StepBuilder.of("install.extensions")
        .plannedIf(!extensions.isEmpty())
        .probing(missing)
        .rule(context ->
            context
                .text(missing)
                .lines()
                .filter(name -> !packages().isKnown(name))
                .reduce((one, other) -> one + ", " + other)
                .flatMap(names -> context.refused("stage.conflict.extension", names)))
        .missingIfOutput(missing, "stage.missing.extensions")
        .orDone()
        .readBy(new OutdatedServer(sameServer))
        .runs(actions);
  }

  /// Explains the failure of the command that keeps the running server from being updated.
  private record OutdatedServer(Run check) implements OutputReader {
    @Override
    public StepFailure explain(StepFailure failure, Action action) {
      return action.equals(check) && failure.status().equals(Optional.of(1))
          ? failure.explainedAs(
              Message.of("stage.outdated-server"), Message.of("stage.outdated-server.cure"))
          : failure;
    }
  }

  public ExtensionPackages packages() {
    return new ExtensionPackages(platform, version);
  }

  private List<Action> installation(List<String> names) {
    return Stream.concat(
            platform.packages().refresh().stream(), platform.packages().install(names).stream())
        .toList();
  }

  private static String words(Stream<String> names) {
    return names.map(Shell::quote).collect(Collectors.joining(" "));
  }
}
