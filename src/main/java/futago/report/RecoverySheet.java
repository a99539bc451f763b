package futago.report;

import futago.command.Secret;
import futago.command.Shell;
import futago.command.Template;
import futago.local.PrivateFiles;
import futago.manual.ManualHtml;
import futago.operation.recover.RecoverySecrets;
import futago.spec.BackupRepository;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.spec.OffsiteLocation;
import futago.spec.Relocation;
import futago.spec.WitnessRepository;
import futago.stage.backup.BackupKey;
import futago.text.Message;
import futago.text.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One printable page from which a cluster can be restored after all of its machines, and the
/// control machine, are lost. Unlike a report, it contains secrets. The manual's emergency page
/// follows it.
public record RecoverySheet(ClusterSpec spec, RecoverySecrets secrets, Texts texts, LocalDate day) {
  /// Returns the name that is proposed for the file.
  public static String fileName(ClusterSpec spec) {
    return spec.name() + "-recovery-sheet.html";
  }

  /// Writes a new file that only the user can read.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if the file exists
  public void writeNew(Path file) throws IOException {
    PrivateFiles.writeNew(file, html());
  }

  /// Returns the page.
  public String html() {
    Markup body =
        Markup.of("main")
            .add(
                Markup.of("h1").text(text("sheet.title", spec.name())),
                Markup.of("p", "warning").text(text("sheet.warning")),
                Markup.of("dl").add(facts()),
                Markup.of("h2").text(text("sheet.steps")),
                Markup.of("ol").add(steps()),
                Markup.of("footer").text(text("sheet.footer", day.toString())));
    return Template.render(
        "report/recovery-sheet.html",
        Map.of(
            "language",
            texts.locale().getLanguage(),
            "title",
            Markup.of("title").text(text("sheet.title", spec.name())).html(),
            "sheet",
            body.html(),
            "emergency",
            ManualHtml.emergencyPage(texts.locale())));
  }

  private List<Markup> facts() {
    var facts = new ArrayList<>(fact("sheet.key", BackupKey.formatForDisplay(secrets.key())));
    facts.addAll(fact("sheet.location", location()));
    secrets
        .offsitePassword()
        .or(secrets::repositoryPassword)
        .ifPresent(password -> facts.addAll(fact("sheet.password", revealed(password))));
    return facts;
  }

  private List<Markup> fact(String name, String value) {
    return List.of(Markup.of("dt").text(text(name)), Markup.of("dd").text(value));
  }

  /// Returns what `recover-spec --from` takes.
  private String location() {
    BackupSpec backup = spec.backup().orElseThrow();
    String region =
        backup
            .region()
            .filter(_ -> backup.repository().kind() == BackupRepository.Kind.S3)
            .map(name -> "?region=" + name)
            .orElse("");
    return spec.offsite()
        .map(OffsiteLocation::text)
        .orElse(
            WitnessRepository.isUsedBy(spec) ? WitnessRepository.DIRECTORY : backup.to() + region);
  }

  private List<Markup> steps() {
    String recover =
        ("futago recover-spec root@THIRD --from %s --node root@NODE1 --node root@NODE2"
                + " --virtual-ip ADDRESS")
            .formatted(Shell.quote(location()));
    return Stream.of(
            Optional.of(step(text("sheet.step.off"))),
            Optional.of(
                step(
                    text(
                        spec.witness().isPresent() ? "sheet.step.three" : "sheet.step.two",
                        spec.postgresql().version()))),
            access().map(texts::format).map(RecoverySheet::step),
            Optional.of(step(text("sheet.step.install"))),
            Optional.of(
                step(
                    text("sheet.step.restore", text("recover.new.link")),
                    recover,
                    "futago restore cluster.json --everything --replace-original")),
            spec.witness()
                .map(
                    _ -> step(text("sheet.step.same-witness", "--confirm witness:" + spec.name()))),
            Optional.of(step(text("sheet.step.apply"), "futago apply cluster.json")),
            Optional.of(step(text("sheet.step.clients"))))
        .flatMap(Optional::stream)
        .toList();
  }

  /// Says how the new machines get at the backups, unless the password is enough.
  private Optional<Message> access() {
    if (WitnessRepository.isUsedBy(spec)) {
      String witness = spec.witness().orElseThrow().address();
      String key =
          spec.offsite()
              .map(place -> place.needsPassword() ? "sheet.step.server" : "sheet.step.disk")
              .orElse("sheet.step.witness");
      return Optional.of(Message.of(key, witness, WitnessRepository.DIRECTORY));
    }
    return switch (spec.backup().orElseThrow().repository().kind()) {
      case S3 -> Optional.empty();
      case SHARE -> Optional.of(Message.of("sheet.step.share"));
      case SFTP, HOST -> Optional.of(Message.of("sheet.step.identity", Relocation.IDENTITY));
    };
  }

  private static Markup step(String text, String... commands) {
    return Markup.of("li")
        .text(text)
        .add(Stream.of(commands).map(command -> Markup.of("pre").text(command)).toList());
  }

  private String text(String key, Object... arguments) {
    return texts.format(Message.of(key, arguments));
  }

  private static String revealed(Secret secret) {
    return new String(secret.reveal(), StandardCharsets.UTF_8);
  }
}
