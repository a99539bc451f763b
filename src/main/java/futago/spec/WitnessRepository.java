package futago.spec;

import java.util.Optional;

/// The backup repository that Futago sets up on the witness. `backup.to` names it like any other
/// repository, so everything that reads or writes backups treats it alike.
public final class WitnessRepository {
  public static final String USER = "futago-backup";
  public static final String DIRECTORY = "/srv/futago-backups";

  private WitnessRepository() {}

  /// Returns the value of `backup.to`.
  ///
  /// @param kind SFTP, or a repository host
  /// @param port the SSH port at the witness's address, unless it is the default
  public static String location(
      BackupRepository.Kind kind, String address, Optional<Integer> port) {
    return "%s://%s@%s%s%s"
        .formatted(
            kind == BackupRepository.Kind.HOST ? "pgbackrest" : "sftp",
            USER,
            address.contains(":") ? "[" + address + "]" : address,
            port.filter(number -> number != 22).map(number -> ":" + number).orElse(""),
            DIRECTORY);
  }

  /// Whether a location has Futago's account and directory on this witness.
  public static boolean isAt(BackupRepository repository, String witnessAddress) {
    return repository.kind().usesSsh()
        && repository.user().equals(USER)
        && repository.path().equals(DIRECTORY)
        && Ip.parse(repository.host()).isPresent()
        && Ip.parse(repository.host()).equals(Ip.parse(witnessAddress));
  }

  /// Whether Futago sets up the repository. A spec with its own SSH key leaves that to the owner.
  public static boolean isUsedBy(ClusterSpec spec) {
    Optional<NodeSpec> witness = spec.witness().flatMap(WitnessSpec::host);
    return witness.isPresent()
        && spec.backup()
            .filter(backup -> backup.identity().isEmpty())
            .filter(backup -> isAt(backup.repository(), witness.get().address()))
            .isPresent();
  }
}
