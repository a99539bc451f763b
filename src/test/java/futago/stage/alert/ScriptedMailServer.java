package futago.stage.alert;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// A mail server on loopback whose replies a test chooses.
public final class ScriptedMailServer implements AutoCloseable {
  private final ServerSocket socket = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
  private final List<String> commands = new CopyOnWriteArrayList<>();
  private final List<String> accepted = new CopyOnWriteArrayList<>();
  private final Map<String, String> replies = new ConcurrentHashMap<>();

  public ScriptedMailServer() throws IOException {
    Thread.ofVirtual().start(this::serve);
  }

  public int port() {
    return socket.getLocalPort();
  }

  /// Gives that reply to every command, or decoded mail, that contains the text.
  public void reply(String text, String reply) {
    replies.put(text, reply);
  }

  List<String> commands() {
    return commands;
  }

  /// The recipient and the decoded body of each accepted mail.
  public List<String> accepted() {
    return accepted;
  }

  private void serve() {
    while (!socket.isClosed()) {
      try (Socket client = socket.accept()) {
        talk(
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8)),
            new PrintStream(client.getOutputStream(), true, StandardCharsets.UTF_8));
      } catch (IOException e) {
        commands.add("closed: " + e.getMessage());
      }
    }
  }

  private void talk(BufferedReader in, PrintStream out) throws IOException {
    out.print("220 test\r\n");
    String recipient = "";
    for (String command = in.readLine(); command != null; command = in.readLine()) {
      commands.add(command);
      String reply = replyTo(command);
      if (command.startsWith("RCPT")) {
        recipient = command.replaceAll(".*<|>.*", "");
      } else if (command.equals("DATA")) {
        out.print("354 go on\r\n");
        String body = body(in);
        reply = replyTo(body);
        if (reply.startsWith("250")) {
          accepted.add(recipient + " " + body);
        }
      }
      out.print(reply + "\r\n");
    }
  }

  private static String body(BufferedReader in) {
    String encoded =
        in.lines()
            .takeWhile(line -> !line.equals("."))
            .dropWhile(line -> !line.isEmpty())
            .collect(Collectors.joining());
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }

  private String replyTo(String text) {
    return replies.entrySet().stream()
        .filter(reply -> text.contains(reply.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("250 ok");
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
