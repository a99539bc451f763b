package futago.stage.install;

import futago.command.Content;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.StepState;
import futago.spec.Source;
import futago.spec.SourcesSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reports all unreachable package sources together, before anything is changed. Most URLs on the
/// slides no longer exist. The check is read-only.
record SourceCheck(PlanInput input) {
  StepBuilder step() {
    return StepBuilder.of("install.sources")
        .probing(_ -> List.of(reachable()))
        .rule(this::state)
        .runs(_ ->
            List.of(
                Run.script(script())
                    .within(Duration.ofMinutes(10))
                    .withBrief(
                        Message.of("stage.brief.sources"),
                        "curl -f -L -I ADDRESS",
                        "yum repolist")));
  }

  private Optional<StepState> state(CheckContext context) {
    return Optional.of(
        context.yes(reachable())
            ? StepState.satisfied()
            : StepState.missing(
                "stage.missing.sources", context.text(reachable()).replace("\n", "; ")));
  }

  /// The script prints one line per problem on standard error.
  private String script() {
    SourcesSpec sources = input.spec().el6().sources();
    return CommonProbes.shell(
        "reach-sources",
        Map.of(
            "looks",
            Stream.of(sources.pgdg(), sources.linuxHa(), sources.elrepoKey(), sources.elrepo())
                .flatMap(SourceCheck::checkCommand)
                .toList()));
  }

  private static Stream<String> checkCommand(Source source) {
    return switch (source.location()) {
      case Source.OnServer(String url) -> Stream.of("reach " + url);
      case Source.OnNode(String path) -> Stream.of("there " + path);
      case Source.Upload here ->
          new Content.LocalFile(FetchedSource.fileOf(here)).isReadable()
              ? Stream.empty()
              : Stream.of(
                  "say 'not on the computer that Futago runs on: %s'"
                      .formatted(here.file().replace("'", "")));
    };
  }

  /// The probe also succeeds if all packages are installed, because no source is needed then.
  private Probe reachable() {
    return Probe.yesOrNo(
        "sources",
        "",
        "(?s).+",
        "rpm -q %s >/dev/null && exit 0\nexec 2>&1\n%s"
            .formatted(String.join(" ", new RequiredPackages(input).all()), script()));
  }
}
