package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.engine.Diagnosis;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Package sources that still name the medium from which the host was installed.
class InstallationMediaTest {
  private static final String DISC = "cdrom:[Debian GNU/Linux 12.9.0 _Bookworm_ - DVD Binary-1]/";

  @TempDir private Path directory;

  private static Optional<String> diagnosis(String output) {
    return Diagnosis.remedyForOutput("alice", output).map(Message::key);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          E: The repository 'cdrom://[Debian 12.9.0] bookworm Release' does not have a Release file. | install-media
          E: The repository 'file:/cdrom noble Release' no longer has a Release file. | install-media
          E: The repository 'file:/run/live/medium trixie Release' does not have a Release file. | install-media
          Media change: please insert the disc labeled | install-media
          Curl error (37): Couldn't read a file:// file for file:///media/BaseOS/repodata/repomd.xml | install-media
          E: The repository 'http://mirror.example/cdrom sid Release' does not have a Release file. | release-file
          Ign:1 cdrom://[Debian] bookworm InRelease; E: Unable to locate package x | no-package
          """)
  void theMediumIsNamedOnlyIfItIsTheCause(String output, String expected) {
    assertThat(diagnosis(output)).contains("diagnosis." + expected);
  }

  @Tag("disks")
  @ParameterizedTest
  @CsvSource({
    "disc.list, deb " + DISC + " bookworm main",
    "disc.list, deb [check-date=no] file:///cdrom noble main",
    "disc.sources, Types: deb;URIs: " + DISC + ";Suites: bookworm;Components: main",
    "disc.sources, Types: deb;URIs: file:///cdrom;Suites: noble;Components: main"
  })
  void thePreflightCheckStopsAtIt(String file, String entry) throws Exception {
    LocalShell.Result result = preflight(file, entry.replace(';', '\n'));

    assertThat(result.status()).as(result.error()).isOne();
    assertThat(diagnosis(result.output().replace("\n", "; "))).contains("diagnosis.install-media");
  }

  @Tag("disks")
  @Test
  void aDisabledEntryIsHarmless() throws Exception {
    LocalShell.Result result =
        preflight(
            "disc.sources",
            "Enabled: no\nTypes: deb\nURIs: file:///cdrom\nSuites: noble\nComponents: main");

    assertThat(diagnosis(result.output())).contains("diagnosis.no-package");
  }

  /// Runs the check with the real apt, which gets no other source.
  private LocalShell.Result preflight(String file, String entry) throws Exception {
    Path sources = Files.createDirectory(directory.resolve("sources"));
    Path lists = Files.createDirectory(directory.resolve("lists"));
    Files.writeString(sources.resolve(file), entry + "\n");
    Path settings =
        Files.writeString(
            directory.resolve("apt.conf"),
            "Dir::Etc::sourcelist \"/dev/null\"; Acquire::cdrom::AutoDetect \"false\";\n");
    String script =
        CommonProbes.shell(
                "rehearse-apt", Map.of("packages", "futago-absent", "archive", List.of()))
            .replace("/etc/apt/sources.list.d", sources.toString())
            .replace("/var/lib/apt/lists", lists.toString());
    return new LocalShell("sh", directory)
        .run(Run.script("export APT_CONFIG=\"$1\"\n" + script, settings.toString()));
  }
}
