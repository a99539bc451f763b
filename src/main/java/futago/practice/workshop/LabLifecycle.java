package futago.practice.workshop;

import futago.text.Message;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// Starts and deletes the practice lab.
public interface LabLifecycle {
  /// Why the lab cannot run on this computer.
  ///
  /// @param command the shell command that removes the obstacle, if there is one
  record Obstacle(Message why, Optional<String> command) {}

  Optional<Obstacle> obstacle();

  /// Whether the lab has disks from an earlier start.
  boolean exists();

  /// Creates or resumes the lab. Blocks.
  ///
  /// @param output receives progress messages in the given language
  LabHosts start(Locale language, Consumer<String> output)
      throws PracticeException, InterruptedException;

  /// Aborts any command in progress and begins to shut the machines down. Their disks are kept.
  void shutDown();

  /// Stops the lab and deletes its disks. Blocks.
  void delete(Locale language) throws PracticeException, InterruptedException;
}
