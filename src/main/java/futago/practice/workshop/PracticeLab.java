package futago.practice.workshop;

import futago.local.OperatingSystem;
import futago.practice.lab.Lab;
import futago.practice.lab.LabException;
import futago.practice.lab.LabHome;
import futago.practice.lab.Prerequisites;
import futago.spec.InvalidSpecException;
import futago.text.FileErrors;
import futago.text.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The practice lab that the GUI uses. It runs Debian 13 and has a third machine for the witness,
/// the backups and the alert inbox. Its disks are kept between sessions.
public final class PracticeLab implements LabLifecycle {
  public static final String NAME = "workshop";

  private static final Set<String> LOCATIONS = Set.of("HOME", "XDG_CACHE_HOME", "XDG_STATE_HOME");

  private final LabHome home;
  private final LabProcess process;
  private volatile Optional<Process> shutdown = Optional.empty();

  public PracticeLab(Map<String, String> environment) {
    var locations = new HashMap<>(environment);
    locations.keySet().retainAll(LOCATIONS);
    this.home = LabHome.ofUser(environment);
    this.process = new LabProcess(locations, NAME);
  }

  @Override
  public Optional<Obstacle> obstacle() {
    if (OperatingSystem.CURRENT != OperatingSystem.LINUX) {
      return Optional.of(new Obstacle(Message.of("workshop.lab.other-system"), Optional.empty()));
    }
    if (!Prerequisites.isSupportedProcessor()) {
      return Optional.of(
          new Obstacle(Message.of("workshop.lab.other-processor"), Optional.empty()));
    }
    return Prerequisites.installCommand()
        .map(command -> new Obstacle(Message.of("workshop.lab.missing"), Optional.of(command)));
  }

  @Override
  public boolean exists() {
    return Files.isDirectory(home.state().resolve(NAME));
  }

  @Override
  public LabHosts start(Locale language, Consumer<String> output)
      throws PracticeException, InterruptedException {
    awaitShutdown();
    process.run(language, output, "up", "--suite", "trixie", "--services");
    // A session that crashed might have left the network cut.
    process.run(language, _ -> {}, "network", "restore");
    try {
      return new LabHosts(Lab.named(NAME, home, _ -> {}), process, language, this::shutDown);
    } catch (LabException e) {
      throw new PracticeException(e.userMessage(), e);
    } catch (IOException e) {
      throw new PracticeException(Message.of("workshop.lab.failed", FileErrors.reason(e)), e);
    } catch (InvalidSpecException e) {
      throw new PracticeException(
          Message.of("workshop.lab.failed", e.locatedProblems().getFirst()), e);
    }
  }

  @Override
  public void delete(Locale language) throws PracticeException, InterruptedException {
    awaitShutdown();
    process.run(language, _ -> {}, "down");
  }

  @Override
  public void shutDown() {
    process.abort();
    try {
      shutdown = Optional.of(process.detach("down", "--keep-disks"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitShutdown() throws InterruptedException {
    Optional<Process> running = shutdown;
    if (running.isPresent()) {
      running.get().waitFor();
    }
  }
}
