package futago.simulator.tool;

import futago.simulator.machine.Account;
import futago.simulator.machine.Call;
import futago.simulator.machine.Launch;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Passwords;
import futago.simulator.machine.Tool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Tools that show or switch the user: `id`, `su` and `sudo`.
final class UserTools {
  static final Map<String, Tool> ALL =
      Map.of(
          "id", UserTools::id,
          "su", UserTools::su,
          "sudo", UserTools::sudo);

  private static final Set<String> KEPT_BY_SUDO = Set.of("LANG", "LC_ALL", "TERM");

  private UserTools() {}

  private static int id(Call call) {
    Options options = Options.of(call, "ung");
    String user = options.words().isEmpty() ? call.user() : options.words().getFirst();
    Optional<Account> found = Account.find(call.machine(), user);
    if (found.isEmpty()) {
      return call.fail(1, "'" + user + "': no such user");
    }
    Account account = found.get();
    String group = account.group(call.machine());
    if (options.has('u')) {
      call.out().println(options.has('n') ? user : account.uid());
    } else if (options.has('g')) {
      call.out().println(options.has('n') ? group : account.gid());
    } else {
      String groups =
          account.groups(call.machine()).stream()
              .map(each ->
                  Account.gidOf(call.machine(), each).orElse(account.gid()) + "(" + each + ")")
              .collect(Collectors.joining(","));
      call.out()
          .println(
              "uid=%d(%s) gid=%d(%s) groups=%s"
                  .formatted(account.uid(), user, account.gid(), group, groups));
    }
    return 0;
  }

  /// `su [-] [USER] [-s SHELL] -c COMMAND [WORDS]`. The extra words are passed to the shell.
  private static int su(Call call) throws InterruptedException {
    Options options = Options.of(call, "s:c:");
    var words = new ArrayList<>(options.words());
    boolean login = words.remove("-");
    String user = words.isEmpty() ? "root" : words.removeFirst();
    String command = options.value('c').orElseThrow(NotModelledException::new);
    Optional<Account> account = Account.find(call.machine(), user);
    if (account.isEmpty()) {
      return call.fail(1, "user " + user + " does not exist");
    }
    if (!call.user().equals("root") && !call.user().equals(user)) {
      return call.fail(1, "Authentication failure");
    }
    String shell = options.value('s').orElse(account.get().shell());
    if (shell.endsWith("/nologin") || shell.endsWith("/false")) {
      call.out().println("This account is currently not available.");
      return 1;
    }
    words.addAll(0, List.of(shell, "-c", command));
    return call.exec(surroundings(call, account.get(), login).with("SHELL", shell).calling(words));
  }

  private static Launch surroundings(Call call, Account account, boolean login) {
    Launch launch = call.launch().as(account.user());
    if (!login) {
      return launch.with("HOME", account.home());
    }
    boolean isHome = new Disk(call).isDirectory(account.home());
    return call.machine()
        .launcher()
        .login(account.user(), launch.argv(), launch.descriptors())
        .at(isHome ? account.home() : call.directory());
  }

  private static int sudo(Call call) throws IOException, InterruptedException {
    Options options = Options.upToFirstWord(call, "nSkp:");
    List<String> argv = options.words(1);
    Optional<Boolean> free = call.user().equals("root") ? Optional.of(true) : mayFreely(call);
    if (free.isEmpty()) {
      call.err().println(call.user() + " is not in the sudoers file.");
      return 1;
    }
    if (!free.get() && !options.has('S')) {
      return call.fail(1, "a password is required");
    }
    if (!free.get()) {
      call.err().print(options.value('p').orElse("[sudo] password for " + call.user() + ": "));
      if (!call.machine().part(Passwords.class).matches(call.user(), password(call))) {
        call.err().println("Sorry, try again.");
        call.fail(1, "no password was provided");
        return call.fail(1, "1 incorrect password attempt");
      }
    }
    Launch launch =
        call.machine()
            .launcher()
            .login("root", argv, call.launch().descriptors())
            .at(call.directory())
            .with("SUDO_USER", call.user());
    for (Map.Entry<String, String> variable : call.launch().environment().entrySet()) {
      if (KEPT_BY_SUDO.contains(variable.getKey())) {
        launch = launch.with(variable.getKey(), variable.getValue());
      }
    }
    if (call.machine().launcher().find(launch).isEmpty()) {
      call.machine().noteMissing(argv);
      return call.fail(1, argv.getFirst() + ": command not found");
    }
    return call.exec(launch);
  }

  /// Reads the password line byte by byte, because the remaining input belongs to the command.
  private static String password(Call call) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int c = call.in().read(); c >= 0 && c != '\n'; c = call.in().read()) {
      line.write(c);
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  /// Looks up the user in `/etc/sudoers` and `/etc/sudoers.d`.
  ///
  /// @return whether `NOPASSWD` applies; empty if the user is not allowed to use sudo
  private static Optional<Boolean> mayFreely(Call call) throws IOException {
    var files = call.machine().files();
    var text = new StringBuilder(files.text("/etc/sudoers").orElse(""));
    if (files.exists("/etc/sudoers.d")) {
      for (String name : files.list("/etc/sudoers.d")) {
        text.append('\n').append(files.text("/etc/sudoers.d/" + name).orElse(""));
      }
    }
    List<String> groups = Account.of(call.machine(), call.user()).groups(call.machine());
    Optional<Boolean> free = Optional.empty();
    for (String line : text.toString().lines().toList()) {
      String who = line.strip().split("\\s", 2)[0];
      if (who.equals(call.user()) || (who.startsWith("%") && groups.contains(who.substring(1)))) {
        free = Optional.of(line.contains("NOPASSWD:"));
      }
    }
    return free;
  }
}
