package futago.remote.ssh;

import futago.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.schmizz.sshj.SSHClient;

/// The keys from the agent and from identity files, in the order in which to offer them to the
/// server.
final class KeyRing {
  private final SshTarget target;
  private final SshFiles files;
  private final SSHClient client;
  private final LoginErrors errors;
  private final Optional<SshAgent> agent;
  private final List<SshPublicKey> inAgent;

  KeyRing(SshTarget target, SshFiles files, SSHClient client, LoginErrors errors) {
    this.target = target;
    this.files = files;
    this.client = client;
    this.errors = errors;
    this.agent = target.keys().agent().map(SshAgent::new);
    this.inAgent = agent.map(SshAgent::identities).orElse(List.of());
  }

  /// A key to offer to the server.
  sealed interface Offer {}

  /// A key that the agent signs with.
  ///
  /// @param offered the key or certificate to offer to the server
  /// @param signer the same key, as the agent lists it
  record AgentOffer(SshAgent agent, SshPublicKey offered, SshPublicKey signer) implements Offer {}

  /// A key from an identity file.
  ///
  /// @param certificate offered instead of the public key, if present
  record FileOffer(IdentityFile file, Optional<SshPublicKey> certificate) implements Offer {}

  /// Returns the keys in order. Configured identity files come before the agent's keys; the default
  /// identity files come after them.
  ///
  /// @throws RemoteException if a key specified in the cluster spec cannot be read
  List<Offer> offers() throws RemoteException {
    List<IdentityFile> named = identityFiles();
    List<SshPublicKey> certificates = certificates(named);
    List<Offer> fromFiles = new ArrayList<>();
    List<SshPublicKey> done = new ArrayList<>();
    for (IdentityFile file : named) {
      List<SshPublicKey> held = inAgent.stream().filter(key -> file.matches(key)).toList();
      done.addAll(held);
      fromFiles.addAll(offers(file, held, certificates));
    }
    List<Offer> fromAgent =
        !target.keys().useAllAgentKeys()
            ? List.of()
            : inAgent.stream()
                .filter(key -> !done.contains(key))
                .<Offer>map(key -> new AgentOffer(agent.orElseThrow(), key, key))
                .toList();
    boolean useDefaults = target.keys().files().isEmpty();
    return Stream.concat(
            (useDefaults ? fromAgent : fromFiles).stream(),
            (useDefaults ? fromFiles : fromAgent).stream())
        .toList();
  }

  /// Returns the offers for one key. As in OpenSSH, its certificates come first, because the server
  /// might require one.
  ///
  /// @param held the agent's entries for this key, with or without a certificate
  private List<Offer> offers(
      IdentityFile file, List<SshPublicKey> held, List<SshPublicKey> certificates) {
    if (held.isEmpty() && file.contents() == IdentityFile.Contents.PUBLIC_HALF) {
      errors.notInAgent(file.path());
      return List.of();
    }
    List<SshPublicKey> shown =
        Stream.concat(certificates.stream(), held.stream())
            .filter(key -> !key.isPlain() && file.matches(key))
            .distinct()
            .toList();
    List<Offer> offers = new ArrayList<>();
    if (held.isEmpty()) {
      shown.forEach(certificate -> offers.add(new FileOffer(file, Optional.of(certificate))));
      offers.add(new FileOffer(file, Optional.empty()));
    } else {
      SshPublicKey signer = held.getFirst();
      shown.forEach(key -> offers.add(new AgentOffer(agent.orElseThrow(), key, signer)));
      offers.add(new AgentOffer(agent.orElseThrow(), signer.plain(), signer));
    }
    return List.copyOf(offers);
  }

  /// Reads the certificates from `-cert.pub` files next to the keys, from `CertificateFile`, and
  /// from `IdentityFile` entries that are certificates.
  private List<SshPublicKey> certificates(List<IdentityFile> named) {
    return Stream.of(
            named.stream().map(IdentityFile::certificate),
            target.keys().certificates().stream(),
            named.stream().map(IdentityFile::path))
        .flatMap(paths -> paths)
        .filter(Files::exists)
        .flatMap(path -> IdentityFile.publicLine(path).stream())
        .filter(key -> !key.isPlain())
        .toList();
  }

  private List<IdentityFile> identityFiles() throws RemoteException {
    List<Path> paths =
        target.keys().files().isEmpty() ? files.defaultIdentities() : target.keys().files();
    List<IdentityFile> readable = new ArrayList<>();
    for (Path path : paths) {
      try {
        readable.add(IdentityFile.read(client, path));
      } catch (IOException e) {
        if (target.keys().namedByUser()) {
          throw errors.identityUnreadable(path, e);
        }
      }
    }
    return readable;
  }
}
