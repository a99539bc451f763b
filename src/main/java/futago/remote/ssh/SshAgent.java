package futago.remote.ssh;

import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.Buffer;

/// A minimal SSH agent client that lists keys and requests signatures (draft-ietf-sshm-ssh-agent).
/// Each request uses a new connection.
///
/// @param socket the agent's Unix domain socket or, on Windows, its named pipe
record SshAgent(Path socket) {
  private static final int REQUEST_IDENTITIES = 11;
  private static final int IDENTITIES_ANSWER = 12;
  private static final int SIGN_REQUEST = 13;
  private static final int SIGN_RESPONSE = 14;
  private static final int MAX_RESPONSE_BYTES = 256 * 1024;

  private static final String PIPES = "\\\\.\\pipe\\";

  /// The flag that requests an RSA signature with SHA-512 instead of SHA-1.
  static final int RSA_SHA2_512 = 4;

  /// Finds the user's agent: `SSH_AUTH_SOCK` or, on Windows, the named pipe of OpenSSH's agent or
  /// PuTTY's Pageant. The pipes are listed because Pageant's pipe name contains a number.
  static Optional<Path> locate(Map<String, String> environment) {
    String configured = environment.getOrDefault("SSH_AUTH_SOCK", "");
    String[] pipes = configured.isBlank() ? new File(PIPES).list() : null;
    return pipes == null
        ? Optional.of(configured).filter(socket -> !socket.isBlank()).map(Path::of)
        : pipe(List.of(pipes), System.getProperty("user.name")).map(pipe -> Path.of(PIPES + pipe));
  }

  /// Selects an agent's pipe. OpenSSH's sorts before Pageant's, so it is preferred.
  static Optional<String> pipe(List<String> pipes, String user) {
    var agent =
        Pattern.compile(
            "openssh-ssh-agent|pageant\\." + Pattern.quote(user) + "\\..*",
            Pattern.CASE_INSENSITIVE);
    return pipes.stream().filter(agent.asMatchPredicate()).sorted().findFirst();
  }

  /// The agent's keys; empty if the agent does not respond.
  List<SshPublicKey> identities() {
    try {
      var answer = send(new Buffer.PlainBuffer().putByte((byte) REQUEST_IDENTITIES));
      expect(answer, IDENTITIES_ANSWER);
      List<SshPublicKey> identities = new ArrayList<>();
      long count = answer.readUInt32();
      for (long i = 0; i < count; i++) {
        byte[] blob = answer.readBytes();
        identities.add(SshPublicKey.of(new Buffer.PlainBuffer(blob).readString(), blob));
        answer.readString(); // comment
      }
      return List.copyOf(identities);
    } catch (IOException noAgent) {
      return List.of();
    }
  }

  /// Returns the agent's signature, in the wire format that the server expects.
  ///
  /// @throws IOException if the agent refuses, for example because the user declined its
  ///   confirmation prompt
  byte[] sign(SshPublicKey identity, byte[] data, int flags) throws IOException {
    var answer =
        send(
            new Buffer.PlainBuffer()
                .putByte((byte) SIGN_REQUEST)
                .putBytes(identity.blob())
                .putBytes(data)
                .putUInt32(flags));
    expect(answer, SIGN_RESPONSE);
    return answer.readBytes();
  }

  private static void expect(Buffer.PlainBuffer answer, int type) throws IOException {
    int got = answer.readByte();
    if (got != type) {
      throw new IOException("the SSH agent answers " + got + " instead of " + type);
    }
  }

  private Buffer.PlainBuffer send(Buffer.PlainBuffer request) throws IOException {
    byte[] message = new Buffer.PlainBuffer().putBytes(request.getCompactData()).getCompactData();
    try (ByteChannel channel = connect()) {
      Channels.newOutputStream(channel).write(message);
      var in = new DataInputStream(Channels.newInputStream(channel));
      int length = in.readInt();
      if (length <= 0 || length > MAX_RESPONSE_BYTES) {
        throw new IOException("the SSH agent's answer cannot be understood");
      }
      return new Buffer.PlainBuffer(in.readNBytes(length));
    }
  }

  private ByteChannel connect() throws IOException {
    return socket.toString().startsWith(PIPES)
        ? NamedPipe.open(socket)
        : SocketChannel.open(UnixDomainSocketAddress.of(socket));
  }
}
