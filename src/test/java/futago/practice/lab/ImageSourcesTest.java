package futago.practice.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the lab selects package repositories and what goes into an image.
class ImageSourcesTest {
  private static final String RING = "/usr/share/keyrings/debian-archive-keyring.gpg";

  private static final DebianArchive ARCHIVE =
      new DebianArchive("http://mirror.example/debian", true, Optional.empty());

  @Test
  void readsTheOneLineStyle() {
    var entries =
        AptSources.parseOneLine(
            """
            # comment
            deb http://mirror.example/debian/ bookworm main contrib # the archive
            deb-src http://mirror.example/debian bookworm main
              deb [arch=amd64 signed-by=/etc/apt/keyrings/other.gpg] https://other.example/apt stable main

            deb cdrom:[Debian]/ bookworm main
            nonsense
            """);

    assertThat(entries)
        .containsExactly(
            new AptEntry(
                "http://mirror.example/debian",
                "bookworm",
                List.of("main", "contrib"),
                Optional.empty()),
            new AptEntry(
                "https://other.example/apt",
                "stable",
                List.of("main"),
                Optional.of("/etc/apt/keyrings/other.gpg")),
            new AptEntry("cdrom:[Debian]", "bookworm", List.of("main"), Optional.empty()));
  }

  @Test
  void readsDeb822Stanzas() {
    var entries =
        AptSources.parseDeb822(
            """
            Types: deb deb-src
            # a comment inside
            URIs: http://mirror.example/debian
            Suites: bookworm
             bookworm-updates
            Components: main
            Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg

            Types: deb-src
            URIs: http://sources.example/debian
            Suites: bookworm
            Components: main

            Types: deb
            URIs: http://off.example/debian
            Suites: bookworm
            Components: main
            Enabled: no
            """);

    assertThat(entries)
        .extracting(AptEntry::uri, AptEntry::suite)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("http://mirror.example/debian", "bookworm"),
            org.assertj.core.groups.Tuple.tuple(
                "http://mirror.example/debian", "bookworm-updates"));
    assertThat(entries.getFirst().signedBy())
        .contains("/usr/share/keyrings/debian-archive-keyring.gpg");
  }

  @Test
  void readsAllFilesOfTheDirectoryAndNoOthers(@TempDir Path etcApt) throws Exception {
    Path parts = Files.createDirectory(etcApt.resolve("sources.list.d"));
    Files.writeString(
        etcApt.resolve("sources.list"), "deb http://one.example/debian bookworm main");
    Files.writeString(parts.resolve("b.list"), "deb http://three.example/debian bookworm main");
    Files.writeString(
        parts.resolve("a.sources"),
        "Types: deb\nURIs: http://two.example/debian\nSuites: bookworm\nComponents: main\n");
    Files.writeString(parts.resolve("c.list.save"), "deb http://saved.example/ bookworm main");

    assertThat(AptSources.under(etcApt))
        .extracting(AptEntry::uri)
        .containsExactly(
            "http://one.example/debian",
            "http://two.example/debian",
            "http://three.example/debian");
  }

  @Test
  void findsNothingWhereThereIsNoApt(@TempDir Path directory) throws Exception {
    assertThat(AptSources.under(directory.resolve("apt"))).isEmpty();
  }

  @Test
  void takesThisComputersArchiveForAnotherReleaseToo() {
    var archive =
        DebianArchive.choose(
            List.of(
                entry("https://packages.example/apt", "bookworm", Optional.of("/other.gpg")),
                entry("http://mirror.example/debian", "bookworm", Optional.of(RING)),
                entry("http://mirror.example/debian", "bookworm-updates", Optional.of(RING)),
                entry("http://safe.example/security", "bookworm-security", Optional.of(RING))),
            Optional.empty());

    assertThat(archive.sources(Suite.TRIXIE))
        .containsExactly(
            "deb http://mirror.example/debian trixie main",
            "deb http://mirror.example/debian trixie-updates main",
            "deb http://safe.example/security trixie-security main");
  }

  @Test
  void usesThePublicArchiveOnAnotherDistribution() {
    var archive =
        DebianArchive.choose(
            List.of(
                entry("http://archive.example/ubuntu", "noble", Optional.empty()),
                entry("http://archive.example/ubuntu", "noble-updates", Optional.empty()),
                entry("https://browser.example/deb", "stable", Optional.empty())),
            Optional.empty());

    assertThat(archive).isEqualTo(DebianArchive.PUBLIC);
  }

  @Test
  void doesNotTakeASuiteOfTheSameNameThatIsNotDebians() {
    var archive =
        DebianArchive.choose(
            List.of(
                entry("https://database.example/debian", "bookworm", Optional.of("/other.gpg")),
                new AptEntry(
                    "https://tools.example/debian",
                    "bookworm",
                    List.of("stable"),
                    Optional.empty()),
                entry("cdrom:[Debian]", "bookworm", Optional.empty()),
                entry("http://mirror.example/debian", "bookworm", Optional.empty())),
            Optional.empty());

    assertThat(archive.sources(Suite.BOOKWORM))
        .containsExactly("deb http://mirror.example/debian bookworm main");
  }

  @Test
  void prefersTheMirrorThatTheUserNames() {
    var archive =
        DebianArchive.choose(
            List.of(
                entry("http://mirror.example/debian", "bookworm-updates", Optional.of(RING)),
                entry("http://safe.example/security", "bookworm-security", Optional.of(RING))),
            Optional.of("http://near.example/debian/"));

    assertThat(archive.sources(Suite.BOOKWORM))
        .containsExactly(
            "deb http://near.example/debian bookworm main",
            "deb http://safe.example/security bookworm-security main");
  }

  private static AptEntry entry(String uri, String suite, Optional<String> ring) {
    return new AptEntry(uri, suite, List.of("main"), ring);
  }

  @Test
  void sameRecipeHasTheSameImage() {
    assertThat(ImageRecipe.of(Suite.BOOKWORM, ARCHIVE).imageId())
        .isEqualTo(ImageRecipe.of(Suite.BOOKWORM, ARCHIVE).imageId())
        .matches("bookworm-[0-9a-f]{12}");
  }

  @Test
  void whateverGoesIntoAnImageGivesItAnotherName() {
    var recipe = ImageRecipe.of(Suite.BOOKWORM, ARCHIVE);
    var otherArchive = ImageRecipe.of(Suite.BOOKWORM, DebianArchive.PUBLIC);
    var otherSuite = ImageRecipe.of(Suite.TRIXIE, ARCHIVE);
    var otherFile = new ImageRecipe(Suite.BOOKWORM, Map.of("packages.txt", "less\n"));

    assertThat(
            List.of(
                recipe.imageId(),
                otherArchive.imageId(),
                otherSuite.imageId(),
                otherFile.imageId()))
        .doesNotHaveDuplicates();
  }

  @Test
  void namesTheReleasesPostgresql() {
    assertThat(ImageRecipe.of(Suite.TRIXIE, ARCHIVE).files())
        .hasEntrySatisfying(
            "downloads.txt",
            text -> assertThat(text.lines()).contains("postgresql-17", "fence-agents-ipmilan"))
        .containsEntry(
            "sources.list",
            """
            deb http://mirror.example/debian trixie main
            deb http://mirror.example/debian trixie-updates main
            """);
  }

  @Test
  void aShellCanReadItsScripts(@TempDir Path directory) throws Exception {
    for (var file : ImageRecipe.of(Suite.BOOKWORM, ARCHIVE).files().entrySet()) {
      if (file.getKey().endsWith(".sh")) {
        Path script = Files.writeString(directory.resolve(file.getKey()), file.getValue());
        var result =
            LocalCommand.run(LocalCommand.SHORT_TIMEOUT, List.of("sh", "-n", script.toString()));
        assertThat(result.output()).isEmpty();
        assertThat(result.status()).isZero();
      }
    }
  }
}
