package futago.engine;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.FileMode;
import futago.command.Run;
import futago.command.Secret;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.platform.Completion;
import futago.remote.CommandResult;
import futago.remote.OutputListener.Stream;
import futago.remote.ScriptedNode;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the output of a run: secret masking, progress parsing and backpressure.
class OutputTest extends RunnerFixture {
  private static final Secret KEY = Secret.of("k3y-of-the-cluster");
  private static final Secret PASSWORD = Secret.of("pa55word");
  private static final Secret LOGIN = Secret.of("log1n-secret");

  @TempDir private Path state;

  @Test
  void noSecretComesOutAnywhere() throws Exception {
    String all = "key k3y-of-the-cluster, pa55\u001b[0mword, login log1n-secret!";
    // After one node fails, its peer starts no further command. Make both commands wait until both
    // have started.
    var begun = new CountDownLatch(2);
    ScriptedNode.Behaviour leak =
        (_, output) -> {
          begun.countDown();
          begun.await(30, TimeUnit.SECONDS);
          output.line(Stream.OUT, all);
          output.line(Stream.ERR, all);
          return new CommandResult(1, all + "\n" + all, all + "\nNo space left on device " + all);
        };
    alice.on("leak", leak);
    bob.on("look", leak);
    alice.answers("b.two", 1, "conflict " + all);
    Step one =
        TestStep.both(
            "a.one",
            WriteFile.secret("/key", KEY, FileMode.ROOT_ONLY),
            Run.asRoot("psql").withInput(new Content.Confidential(PASSWORD)));
    Step leaks =
        TestStep.both("a.two")
            .doing(node ->
                List.of(
                    node.name().equals("alice")
                        ? Run.asRoot("leak").alsoSucceedingWith(2)
                        : new WaitFor(
                            Message.of("wait", all),
                            Run.asRoot("look"),
                            Duration.ZERO,
                            Duration.ofMillis(1))));
    var shown = new StringBuilder();
    for (Step[] steps : new Step[][] {{one, leaks}, {one, leaks, TestStep.both("b.two")}}) {
      try (var journal = Journal.begin(state, "pgha", Instant.now())) {
        RunOutcome outcome =
            new Runner(
                    TestRun.plan(steps),
                    Map.of("alice", alice, "bob", bob),
                    EventListener.all(journal, event -> shown.append(event).append('\n')),
                    RunOptions.defaults().masking(Set.of(LOGIN)),
                    Clock.systemUTC())
                .run();
        shown.append(outcome).append('\n').append(Files.readString(journal.file()));
      }
    }

    assertThat(shown)
        .contains("Failed", "Refused", "OutputLine", "key ********, ********, login ********!")
        .doesNotContain("k3y-of-the-cluster", "pa55", "log1n-secret", "\u001b");
  }

  @Test
  void linesForProgramsBecomeProgress() {
    alice.on(
        "apt",
        (_, output) -> {
          output.line(Stream.OUT, "dlstatus:1:20.5:Retrieving file 1 of 3");
          output.line(Stream.OUT, "Setting up corosync");
          output.line(Stream.OUT, "pmstatus:libc6:amd64:66.6667:Configuring libc6");
          return ok();
        });
    var run = new TestRun(TestStep.both("a.one", Run.asRoot("apt")).on(Target.ACT));
    run.run(alice, bob);

    assertThat(run.recorder.all(RunEvent.Progressed.class))
        .extracting(RunEvent.Progressed::percent)
        .containsExactly(20.5, 66.6667);
    assertThat(run.recorder.all(RunEvent.OutputLine.class))
        .extracting(RunEvent.OutputLine::line)
        .containsExactly("Setting up corosync");
  }

  @Tag("slow")
  @Test
  void aFloodOfLinesStaysInOrderAndDoesNotPileUp() throws Exception {
    // The two nodes together print about twice as much as the heap limit asserted below.
    int lines = 300_000;
    var behind = new AtomicLong();
    var mostBehind = new AtomicLong();
    var heap = new AtomicLong();
    ScriptedNode.Behaviour flood =
        (_, output) -> {
          for (int i = 0; i < lines; i++) {
            mostBehind.accumulateAndGet(behind.incrementAndGet(), Math::max);
            output.line(Stream.OUT, i + " " + "x".repeat(200));
          }
          heap.accumulateAndGet(used(), Math::max);
          return ok();
        };
    alice.on("flood", flood);
    bob.on("flood", flood);
    var next = new AtomicInteger[] {new AtomicInteger(), new AtomicInteger()};
    var wrong = new ArrayList<RunEvent>();
    EventListener counter =
        event -> {
          if (event instanceof RunEvent.OutputLine line) {
            behind.decrementAndGet();
            int expected = next[line.node().equals("alice") ? 0 : 1].getAndIncrement();
            if (!line.line().startsWith(expected + " ")) {
              wrong.add(event);
            }
          }
        };
    long before = used();
    long size;
    try (var journal = Journal.begin(state, "pgha", Instant.now())) {
      new Runner(
              TestRun.plan(TestStep.both("a.one", Run.asRoot("flood"))),
              Map.of("alice", alice, "bob", bob),
              EventListener.all(journal, counter),
              RunOptions.defaults(),
              Clock.systemUTC())
          .run();
      size = Files.size(journal.file());
    }

    assertThat(wrong).isEmpty();
    assertThat(next[0].get() + next[1].get()).isEqualTo(2 * lines);
    // The queue's capacity, plus one event for each node's thread and one for the dispatcher.
    assertThat(mostBehind).hasValueLessThanOrEqualTo(1024 + 3);
    assertThat(heap.get() - before).isLessThan(64L << 20);
    assertThat(size).isLessThan(2L << 20);
  }

  private static long used() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  @Test
  void masksEverySecretTheLongerFirst() {
    var masker = new Masker(List.of(Secret.of("abcd"), Secret.of("abcdef"), Secret.of("xyz")));
    assertThat(masker.line("abcdef abcd xyz")).isEqualTo("******** ******** xyz");
    assertThat(masker.text("1 abcd\r\n2 abcd\n")).isEqualTo("1 ********\n2 ********");
  }

  @Test
  void findsASecretThatAnEscapeBreaks() {
    assertThat(new Masker(List.of(Secret.of("abcdef"))).line("abc\u001b[31mdef"))
        .isEqualTo("********");
  }

  @Test
  void masksTheTellingLinesOfASecretFile() {
    var masker = new Masker(List.of(Secret.of("totem {\n  secret-line-1\n}\nnode\n")));
    assertThat(masker.line("node totem { secret-line-1")).isEqualTo("node totem { ********");
  }

  @Test
  void reachesIntoMessagesAndActions() {
    var masker = new Masker(List.of(Secret.of("abcd")));
    assertThat(masker.message(Message.of("k", "abcd", 5, Message.of("l", "x\u001b[0mabcd"))))
        .isEqualTo(Message.of("k", "********", 5, Message.of("l", "x********")));
    assertThat(masker.shown(Run.as("postgres", "psql", "abcd")))
        .isEqualTo(new ShownAction.Command("postgres", "psql ********"));
  }

  @Test
  void readsProcDrbd() {
    // The form that DRBD 8.4.11 prints during the initial synchronisation.
    String text =
        """
        version: 8.4.11 (api:1/proto:86-101)
        srcversion: F3C9A9B02E2F1FF2D49CE2B
         0: cs:SyncSource ro:Secondary/Secondary ds:UpToDate/Inconsistent C r-----
            ns:528384 nr:0 dw:0 dr:530512 al:8 bm:0 lo:0 pe:2 ua:0 ap:0 ep:1 wo:f oos:520156
        	[=========>..........] sync'ed: 50.4% (520156/1048540)K
        	finish: 1:02:06 speed: 75,456 (75,456) K/sec
        """;
    assertThat(ProgressReader.read(text))
        .contains(
            new Completion(50.4, Optional.of(Duration.ofHours(1).plusMinutes(2).plusSeconds(6))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "    replication:SyncSource peer-disk:Inconsistent done:50.40 | 50.4",
        "dlstatus:1:9.09091:Retrieving file 1 of 11                   | 9.09091",
        "pmstatus:libc6:amd64:100:Installed: it                       | 100",
        "pmstatus:dpkg-exec:0.0000:Running dpkg                       | 0",
        "Get:1 http://example.org bookworm InRelease [151 kB]         |",
        "pmstatus:broken                                              |",
        "x pmstatus:a:50:b                                            |",
        "all done: 50 files                                           |",
        "''                                                           |",
      })
  void readsALine(String line, Double percent) {
    assertThat(ProgressReader.read(line))
        .isEqualTo(Optional.ofNullable(percent).map(it -> new Completion(it, Optional.empty())));
  }
}
