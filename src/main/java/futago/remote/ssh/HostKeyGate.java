package futago.remote.ssh;

import futago.command.Shell;
import futago.remote.RemoteException;
import futago.remote.RemoteException.Kind;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// Handles a host key that is not trusted yet: asks the policy about an unknown or changed key, and
/// always rejects a revoked one.
final class HostKeyGate {
  /// Serializes prompts, because the second node might use the jump host that the user is being
  /// asked about.
  private final ReentrantLock promptLock = new ReentrantLock();

  private final SshWarnings warnings;

  /// Accepted keys by host name. They are kept in memory because the file might not store them
  /// (`/dev/null`).
  private final Map<String, KnownHosts.Entry> accepted = new ConcurrentHashMap<>();

  HostKeyGate(SshWarnings warnings) {
    this.warnings = warnings;
  }

  /// The keys currently recorded for a host.
  List<KnownHosts.Entry> recorded(String node, SshTarget target, HostKeyPolicy policy)
      throws RemoteException {
    try {
      List<KnownHosts.Entry> found =
          new KnownHosts(target.hostKeyLookup().files(), file -> warnAboutEncoding(file, policy))
              .of(target.hostKeyLookup().host(), target.hostKeyLookup().port());
      return found.isEmpty()
          ? Stream.ofNullable(accepted.get(target.hostKeyLookup().name())).toList()
          : found;
    } catch (BadFileException e) {
      throw RemoteException.of(
          node,
          Kind.HOST_KEY_UNKNOWN,
          e,
          "remote.known-hosts-unreadable",
          e.file().toString(),
          e.reason());
    }
  }

  private void warnAboutEncoding(Path file, HostKeyPolicy policy) {
    warnings.report(policy, Message.of("remote.file.odd", file.toString()));
  }

  /// Acts on a verdict. A normal return means that the key is now trusted and the caller should
  /// reconnect.
  ///
  /// @throws RemoteException if the key was declined or is revoked
  void handleVerdict(String node, SshTarget target, HostKeyVerdict verdict, HostKeyPolicy policy)
      throws RemoteException {
    switch (verdict) {
      case HostKeyVerdict.Known _ -> {}
      case HostKeyVerdict.Unknown unknown ->
          confirmUnknownKey(node, target, unknown.offered(), policy);
      case HostKeyVerdict.Changed changed ->
          confirmChangedKey(node, target, changed.offered(), policy);
      case HostKeyVerdict.Revoked revoked -> throw revoked(node, target, revoked);
    }
  }

  private void confirmUnknownKey(
      String node, SshTarget target, SshPublicKey offered, HostKeyPolicy policy)
      throws RemoteException {
    promptLock.lock();
    try {
      var verdictNow = HostKeyVerdict.of(recorded(node, target, policy), offered);
      if (verdictNow instanceof HostKeyVerdict.Unknown) {
        var question =
            new UnknownHostKey(
                node, target.host(), target.port(), offered.type(), offered.fingerprint());
        if (!target.hostKeyLookup().unchecked()) {
          if (!policy.accepts(question)) {
            throw refused(question);
          }
          remember(node, target, offered);
        }
        Path file = target.hostKeyLookup().files().getFirst();
        accepted.put(
            target.hostKeyLookup().name(),
            new KnownHosts.Entry(file, 0, offered, KnownHosts.Marker.HOST, false));
      }
    } finally {
      promptLock.unlock();
    }
  }

  private void confirmChangedKey(
      String node, SshTarget target, SshPublicKey offered, HostKeyPolicy policy)
      throws RemoteException {
    promptLock.lock();
    try {
      List<KnownHosts.Entry> recorded = recorded(node, target, policy);
      if (HostKeyVerdict.of(recorded, offered) instanceof HostKeyVerdict.Changed changed) {
        String name = target.hostKeyLookup().name();
        Optional<KnownHosts.Entry> global =
            recorded.stream()
                .filter(KnownHosts.Entry::isOwnKey)
                .filter(entry -> target.hostKeyLookup().globalFiles().contains(entry.file()))
                .findFirst();
        String keyFile = HostKeyFile.of(offered.type());
        if (global.isPresent()) {
          Message remedy =
              Message.of(
                  "change.sentences",
                  Message.of("hostkey.global", keyFile),
                  Message.of("remote.host-key-changed.cure", node, removal(name, global.get())));
          throw changed(node, name, global.get(), offered, remedy);
        }
        // Line 0 is a key that exists only in memory.
        if (changed.recorded().line() == 0
            || !policy.replaces(
                new ChangedHostKey(node, name, offered.type(), offered.fingerprint()))) {
          Message remedy =
              Message.of(
                  "hostkey.remedy",
                  node,
                  removal(name, changed.recorded()),
                  offered.fingerprint(),
                  keyFile);
          throw changed(node, name, changed.recorded(), offered, remedy);
        }
        forget(node, target, recorded, policy);
        remember(node, target, offered);
      }
    } finally {
      promptLock.unlock();
    }
  }

  private void forget(
      String node, SshTarget target, List<KnownHosts.Entry> recorded, HostKeyPolicy policy)
      throws RemoteException {
    SshTarget.HostKeyLookup known = target.hostKeyLookup();
    accepted.remove(known.name());
    List<Path> files =
        recorded.stream()
            .filter(KnownHosts.Entry::isOwnKey)
            .map(KnownHosts.Entry::file)
            .distinct()
            .toList();
    for (Path file : files) {
      try {
        Path copy = KnownHosts.remove(file, known.host(), known.port());
        warnings.report(
            policy, Message.of("hostkey.removed", known.name(), file.toString(), copy.toString()));
      } catch (IOException e) {
        throw notSaved(node, file, e);
      }
    }
  }

  private void remember(String node, SshTarget target, SshPublicKey offered)
      throws RemoteException {
    SshTarget.HostKeyLookup known = target.hostKeyLookup();
    try {
      new KnownHosts(known.files()).add(known.host(), known.port(), offered);
    } catch (IOException e) {
      throw notSaved(node, known.files().getFirst(), e);
    }
  }

  private static RemoteException notSaved(String node, Path file, IOException cause) {
    return new RemoteException(
        node,
        Kind.HOST_KEY_UNKNOWN,
        Message.of("remote.host-key-not-saved", node, file.toString(), ConnectErrors.reason(cause)),
        Message.of("remote.host-key-not-saved.cure", file.toString()),
        cause);
  }

  private static RemoteException refused(UnknownHostKey key) {
    String name = KnownHosts.nameOf(key.host(), key.port());
    return new RemoteException(
        key.node(),
        Kind.HOST_KEY_UNKNOWN,
        Message.of("remote.host-key-unknown", key.node(), name, key.type(), key.fingerprint()),
        Message.of("remote.host-key-unknown.cure", key.node()),
        null);
  }

  private static RemoteException changed(
      String node, String name, KnownHosts.Entry recorded, SshPublicKey offered, Message remedy) {
    return new RemoteException(
        node,
        Kind.HOST_KEY_CHANGED,
        Message.of(
            "remote.host-key-changed",
            node,
            name,
            recorded.key().describe(),
            recorded.file().toString(),
            String.valueOf(recorded.line()),
            offered.describe()),
        remedy,
        null);
  }

  /// Says how the user removes a key. `ssh-keygen -R` finds no entry in a file whose encoding
  /// OpenSSH cannot read.
  private static Object removal(String name, KnownHosts.Entry recorded) {
    String file = recorded.file().toString();
    return isReadableBySsh(recorded.file())
        ? Shell.quote(List.of("ssh-keygen", "-f", file, "-R", name))
        : Message.of("remote.host-key-line", String.valueOf(recorded.line()), file);
  }

  private static boolean isReadableBySsh(Path file) {
    try {
      return SshTextFile.read(file, KnownHosts.MAX_BYTES).readableBySsh();
    } catch (BadFileException goneSince) {
      return true;
    }
  }

  private static RemoteException revoked(
      String node, SshTarget target, HostKeyVerdict.Revoked revoked) {
    return RemoteException.of(
        node,
        Kind.HOST_KEY_CHANGED,
        null,
        "remote.host-key-revoked",
        target.hostKeyLookup().name(),
        revoked.offered().describe(),
        revoked.recorded().file().toString(),
        String.valueOf(revoked.recorded().line()));
  }
}
