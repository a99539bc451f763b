package futago.ui.frame;

import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.ui.PngFile;
import futago.ui.theme.FileDialogs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Drives the real window against real nodes, from inside their network. It builds a cluster from
/// the form and switches over, or runs drills. It prints its results, saves screenshots, and exits
/// with status 1 on failure.
///
/// The arguments are the mode, the cluster file, the screenshot directory and the names of the
/// drills or operations. The mode is `build`, or `switchover`, `drills` or `operations` for an
/// existing cluster. Passwords come from the environment, as for the CLI. `FUTAGO_KNOWN_HOSTS` must
/// also be set.
final class LabWindow {
  private static final Duration BUILD = Duration.ofMinutes(60);
  private static final Duration SOON = Duration.ofMinutes(10);

  private LabWindow() {}

  public static void main(String[] arguments) throws Exception {
    int status = 1;
    try {
      List<String> names = List.of(arguments).subList(3, arguments.length);
      drive(arguments[0], Path.of(arguments[1]), Path.of(arguments[2]), names);
      status = 0;
    } catch (AssertionError | Exception e) {
      say("failed: " + e + " at " + List.of(e.getStackTrace()));
    }
    // Halt, because threads might still be polling the cluster.
    Runtime.getRuntime().halt(status);
  }

  private static void drive(String mode, Path file, Path pictures, List<String> names)
      throws Exception {
    var files = SshFiles.ofUser(System.getenv());
    var known = Path.of(System.getenv("FUTAGO_KNOWN_HOSTS"));
    var connector = new SshConnector(files.withKnownHosts(known));
    TestWindow window =
        TestWindow.open(
            new WindowContext(
                System.getenv(),
                Locale.ENGLISH,
                Clock.systemUTC(),
                Files.createTempDirectory("futago-window"),
                connector::connect,
                FileDialogs.nativeDialogs()),
            1280,
            800);
    var journey = new Journey(window, pictures, SOON, BUILD);
    try {
      switch (mode) {
        case "build" -> {
          build(journey, SpecReader.read(file));
          switchOver(journey);
        }
        case "switchover" -> {
          journey.openSaved(file);
          switchOver(journey);
        }
        case "drills" -> {
          journey.openSaved(file);
          drill(journey, names);
        }
        case "operations" -> {
          journey.openSaved(file);
          for (String card : names) {
            say(card + ": the window says: " + journey.operate(card));
          }
        }
        default -> throw new AssertionError("unknown mode: " + mode);
      }
    } finally {
      PngFile.save(window.snapshot(), pictures.resolve("last.png"));
      say("pictures: " + journey.pictures());
    }
  }

  private static void build(Journey journey, ClusterSpec spec) throws Exception {
    journey.fillIn(spec);
    journey.testConnection();
    journey.toTheSlides();
    long start = System.nanoTime();
    journey.build();
    say("built and verified after %d s".formatted(seconds(start)));
  }

  private static void switchOver(Journey journey) throws Exception {
    long start = System.nanoTime();
    var said = new ArrayList<String>();
    List<String> measured = journey.measured(() -> said.addAll(journey.switchOver()));
    say("measured meanwhile: " + measured);
    say("after %d s the window says: %s".formatted(seconds(start), said));
    if (said.stream().noneMatch(words -> words.startsWith("Switched over."))) {
      throw new AssertionError("not switched over");
    }
  }

  private static void drill(Journey journey, List<String> drills) throws Exception {
    for (String drill : drills) {
      long start = System.nanoTime();
      List<String> said = journey.drill(drill);
      say("%s: after %d s the window says: %s".formatted(drill, seconds(start), said));
      if (said.stream().noneMatch(words -> words.endsWith("As expected."))) {
        throw new AssertionError(drill + " was not as expected");
      }
    }
  }

  private static long seconds(long since) {
    return Duration.ofNanos(System.nanoTime() - since).toSeconds();
  }

  private static void say(String what) {
    System.out.println("[lab window] " + what);
    System.out.flush();
  }
}
