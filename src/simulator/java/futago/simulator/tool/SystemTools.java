package futago.simulator.tool;

import static java.util.Map.entry;

import futago.simulator.machine.Call;
import futago.simulator.machine.Kernel;
import futago.simulator.machine.Machine;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Signal;
import futago.simulator.machine.SimProcess;
import futago.simulator.machine.Tool;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Tools for time, processes and the kernel.
final class SystemTools {
  static final Map<String, Tool> ALL =
      Map.ofEntries(
          entry("date", SystemTools::date),
          entry("sleep", SystemTools::sleep),
          entry("timeout", SystemTools::timeout),
          entry("hostname", SystemTools::hostname),
          entry("uname", SystemTools::uname),
          entry("env", SystemTools::env),
          entry("kill", SystemTools::kill),
          // `nohup` only runs its command, because simulated processes have no terminal.
          entry("nohup", call -> call.become(call.launch().calling(call.arguments()))),
          // No two simulated runs change the same file at once.
          entry("flock", call -> call.arguments().size() == 1 ? 0 : Machine.notModelled(call)),
          entry("sync", _ -> 0));

  private static final int TIMED_OUT = 124;

  private SystemTools() {}

  private static int date(Call call) {
    Options options = Options.of(call, "ud:");
    String format = String.join(" ", options.words(1));
    String ahead = options.value('d').orElse("0 minutes");
    if (!format.startsWith("+") || !ahead.matches("\\d+ minutes")) {
      throw new NotModelledException();
    }
    ZonedDateTime time =
        call.machine()
            .clock()
            .instant()
            .atZone(ZoneOffset.UTC)
            .plusMinutes(Long.parseLong(ahead.replace(" minutes", "")));
    // Java's `%t` conversions use the same letters as `date`.
    String java = format.substring(1).replaceAll("%(.)", "%1\\$t$1");
    call.out().println(String.format(Locale.US, java, time));
    return 0;
  }

  private static Duration duration(String seconds) {
    if (!seconds.matches("\\d*\\.?\\d+")) {
      throw new NotModelledException();
    }
    return Duration.ofMillis((long) (Double.parseDouble(seconds) * 1000));
  }

  private static int sleep(Call call) throws InterruptedException {
    call.machine().clock().sleep(duration(String.join(" ", call.arguments())));
    return 0;
  }

  private static int timeout(Call call) throws InterruptedException {
    List<String> words = Options.upToFirstWord(call, "").words(2);
    Duration time = duration(words.getFirst());
    var over = new AtomicBoolean();
    Thread watch = Thread.ofVirtual().start(() -> watch(call, time, over));
    try {
      int status = call.exec(call.user(), words.subList(1, words.size()));
      return over.get() ? TIMED_OUT : status;
    } finally {
      watch.interrupt();
    }
  }

  private static void watch(Call call, Duration time, AtomicBoolean over) {
    try {
      call.machine().clock().sleep(time);
      over.set(true);
      while (!endChildren(call)) {
        // The child has not started yet or has already exited. If it has exited, this thread will
        // be interrupted.
        over.set(false);
        Thread.sleep(1);
        over.set(true);
      }
    } catch (InterruptedException e) {
      // The command finished before the timeout.
    }
  }

  /// @return whether there was a child to terminate
  private static boolean endChildren(Call call) {
    List<SimProcess> children =
        call.machine().processes().all().stream()
            .filter(process -> process.parentPid() == call.process().pid())
            .toList();
    children.forEach(process -> process.send(Signal.TERM));
    return !children.isEmpty();
  }

  private static int hostname(Call call) {
    List<String> words = Options.of(call, "f").words();
    if (words.isEmpty()) {
      call.out().println(call.machine().hostName());
    } else if (call.user().equals("root")) {
      call.machine().hostName(words.getFirst());
    } else {
      return call.fail(1, "you must be root to change the host name");
    }
    return 0;
  }

  private static int uname(Call call) {
    Kernel kernel = call.machine().part(Kernel.class);
    call.out()
        .println(
            switch (String.join(" ", call.arguments())) {
              case "" -> "Linux";
              case "-n" -> call.machine().hostName();
              case "-r" -> kernel.release();
              case "-m" -> kernel.architecture();
              default -> throw new NotModelledException();
            });
    return 0;
  }

  private static int env(Call call) throws InterruptedException {
    var words = new ArrayList<>(Options.upToFirstWord(call, "").words());
    var environment = new HashMap<>(call.launch().environment());
    while (!words.isEmpty() && words.getFirst().indexOf('=') > 0) {
      String[] variable = words.removeFirst().split("=", 2);
      environment.put(variable[0], variable[1]);
    }
    if (words.isEmpty()) {
      throw new NotModelledException();
    }
    return call.become(call.launch().calling(words).in(environment));
  }

  private static int kill(Call call) {
    var words = new ArrayList<>(call.arguments());
    String name = words.getFirst().startsWith("-") ? words.removeFirst().substring(1) : "TERM";
    Optional<Signal> signal = Signal.of(name);
    if (signal.isEmpty() && !name.equals("0")) {
      throw new NotModelledException();
    }
    int status = 0;
    for (String word : words) {
      Optional<SimProcess> process =
          word.matches("\\d{1,9}")
              ? call.machine().processes().find(Integer.parseInt(word))
              : Optional.empty();
      if (process.isEmpty()) {
        status = call.fail(1, "(" + word + ") - No such process");
      } else if (!call.user().equals("root") && !call.user().equals(process.get().user())) {
        status = call.fail(1, "(" + word + ") - Operation not permitted");
      } else {
        signal.ifPresent(process.get()::send);
      }
    }
    return status;
  }
}
