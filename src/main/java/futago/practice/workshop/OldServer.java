package futago.practice.workshop;

import futago.command.Secret;

/// A database server on which to practice an import.
@FunctionalInterface
public interface OldServer {
  /// How to log in to it.
  record Login(String uri, Secret password) {}

  /// Sets the server up, or reopens its database after an earlier import. Blocks for a minute.
  Login start() throws PracticeException, InterruptedException;
}
