package futago.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.NodeLock;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `make-room` and `verify-disks`, given what `futago-storage` prints. The database runs on alice.
class StorageCommandsTest {
  private static final String DIFFERS = "verified\t1790000000\t8\nrange\t2048\t16\n";
  private static final String SAME = "verified\t1790000000\t0\n";

  private final CapturedNode alice = new CapturedNode("alice", Captures.DEBIAN_12, "healthy");
  private final CapturedNode bob = new CapturedNode("bob", Captures.DEBIAN_12, "healthy");
  private final List<String> changes = new ArrayList<>();

  @TempDir private Path home;
  private TestCli cli;

  @BeforeEach
  void connect() {
    cli = new TestCli(home);
    cli.connector = (node, _, _) -> node.name().equals("alice") ? alice : bob;
  }

  private TestCli.Result run(String command, String... options) throws IOException {
    var words = new ArrayList<>(List.of(command, cli.example("--platform", "debian-corosync")));
    words.addAll(List.of(options));
    return cli.run(words.toArray(String[]::new));
  }

  private static CommandResult printed(String output) {
    return new CommandResult(output.startsWith("failed") ? 1 : 0, output, "");
  }

  private void disks(String checksums, String... verifications) {
    var results = new ArrayDeque<>(List.of(verifications));
    alice.does("futago-storage verify", _ -> printed(results.remove()));
    alice.gives("futago-storage check-checksums", printed(checksums));
    alice.takes("futago-storage resync", () -> changes.add("overwritten"));
    bob.does(
        "futago-storage save-blocks",
        _ -> {
          changes.add("saved");
          return printed("saved\t8192\t/var/lib/futago-storage/overwritten-1\n");
        });
  }

  @Test
  void makeRoomReportsWhatUsesTheDisk() throws IOException {
    alice.prints(
        "make-room",
        printed(
            """
            released\tfile\t67108864
            available\t67108864
            table\t2147483648\tapp\tpublic."it's {0}"
            wal\t335544320\t-
            slot\t318767104\told_replica
            """));
    TestCli.Result result = run("make-room", "--yes");
    assertThat(result.status()).isZero();
    assertThat(result.out())
        .contains(
            "Released the reserve file (64 MiB)",
            "2 GiB: public.\"it's {0}\" in database app",
            "304 MiB: replication slot old_replica")
        .doesNotContain("\t", "#!/bin/bash");
  }

  @Test
  void makeRoomFailsIfPostgresqlCannotCommit() throws IOException {
    alice.prints("make-room", printed("failed\tno-commit\tNo space left on device\n"));
    TestCli.Result result = run("make-room", "--yes");
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.err()).contains("could not commit a transaction: No space left on device");
  }

  @Test
  void makeRoomFailsAndStillListsTheTablesIfTheDiskStaysFull() throws IOException {
    alice.prints(
        "make-room",
        new CommandResult(
            1, "available\t0\ntable\t1048576\tapp\tpublic.big\nfailed\tstill-full\t-\n", ""));
    TestCli.Result result = run("make-room", "--yes");
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.out() + result.err()).contains("is still full", "public.big in database app");
  }

  @Test
  void nothingIsOverwrittenIfTheKernelLogIsUnreadable() throws IOException {
    disks("checksums\tgood\n", "verified\t1790000000\t8\nranges-unknown\n");
    assertThat(run("verify-disks", "--repair", "--confirm", "bob").status()).isEqualTo(1);
    assertThat(changes).isEmpty();
  }

  @Test
  void anIncompleteBackupIsAnnouncedBeforeTheConfirmation() throws IOException {
    disks("checksums\tgood\n", "verified\t1790000000\t12\nrange\t2048\t16\n");
    assertThat(run("verify-disks", "--repair").out()).contains("only 8 of the 12 KiB");
    assertThat(changes).isEmpty();
  }

  @Test
  void differencesAreOnlyReportedWithoutRepair() throws IOException {
    disks("checksums\tgood\n", DIFFERS);
    assertThat(run("verify-disks").status()).isEqualTo(1);
    assertThat(changes).isEmpty();
  }

  @Test
  void aComparisonTakesNoLockAndADryRunComparesNothing() throws IOException {
    disks("", SAME);
    var locked = new AtomicBoolean();
    cli.connector =
        (node, _, _) ->
            new PassingNode(node.name().equals("alice") ? alice : bob) {
              @Override
              public CommandResult run(Run command, OutputListener output)
                  throws RemoteException, InterruptedException {
                locked.compareAndSet(false, command.argv().contains(NodeLock.PATH));
                return this.node.run(command, output);
              }
            };

    assertThat(run("verify-disks", "--dry-run").status()).isZero();
    assertThat(alice.did()).isEmpty();
    TestCli.Result result = run("verify-disks", "--json");

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.out().lines()).isNotEmpty().allMatch(line -> line.startsWith("{\"type\""));
    assertThat(locked).isFalse();
  }

  @Test
  void blocksThatWereNotSavedAreNotOverwritten() throws IOException {
    disks("checksums\tgood\n", DIFFERS);
    bob.gives("futago-storage save-blocks", printed(""));

    assertThat(run("verify-disks", "--repair", "--confirm", "bob").status()).isEqualTo(1);
    assertThat(changes).isEmpty();
  }

  @Test
  void controlCDuringTheOverwriteStartsNoSecondComparison() throws IOException {
    disks("checksums\tgood\n", DIFFERS, SAME);
    var handler = new AtomicReference<Runnable>();
    cli.interrupts =
        current -> {
          handler.set(current);
          return () -> {};
        };
    alice.takes("futago-storage resync", () -> handler.get().run());

    assertThat(run("verify-disks", "--repair", "--confirm", "bob").status()).isEqualTo(130);
    assertThat(alice.ran()).filteredOn(line -> line.endsWith("futago-storage verify")).hasSize(1);
  }

  @Test
  void anAnswerWithoutAResultIsNotASuccess() throws IOException {
    disks("", "");
    assertThat(run("verify-disks").status()).isEqualTo(1);
  }

  @Test
  void aRepairSavesThenOverwritesThenVerifies() throws IOException {
    disks("checksums\tgood\n", DIFFERS, SAME);
    cli.typing("bob");
    assertThat(run("verify-disks", "--repair").status()).isZero();
    assertThat(changes).containsExactly("saved", "overwritten");
  }

  @Test
  void aFailedCopyIsExplainedAndJournaled() throws IOException {
    disks("checksums\tgood\n", DIFFERS);
    alice.gives("futago-storage resync", printed("failed\tnot-resynced\tSyncSource\n"));
    TestCli.Result result = run("verify-disks", "--repair", "--confirm", "bob");
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.err()).contains("SyncSource").doesNotContain("not-resynced");
    assertThat(run("report", "--out", home.resolve("report.html").toString()).status()).isZero();
    assertThat(home.resolve("report.html")).content().contains("verify-disks --repair");
  }

  @Test
  void aRepairFailsIfDifferencesRemain() throws IOException {
    disks("checksums\tgood\n", DIFFERS, DIFFERS);
    TestCli.Result result = run("verify-disks", "--repair", "--confirm", "bob");
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.err()).contains("still differ");
  }

  @Test
  void aDamagedActiveCopyIsNeverCopied() throws IOException {
    disks("checksums\tbad\t1\tbase/5/16384 block 0\n", DIFFERS);
    TestCli.Result result = run("verify-disks", "--repair", "--confirm", "bob");
    assertThat(result.status()).isEqualTo(3);
    assertThat(result.err()).contains("Switch over to bob first");
    assertThat(changes).isEmpty();
  }

  @Test
  void aCheckThatFailsStopsTheRepair() throws IOException {
    disks("failed\tnot-checked\tinitdb\n", DIFFERS);
    assertThat(run("verify-disks", "--repair", "--confirm", "bob").status()).isEqualTo(1);
    assertThat(changes).isEmpty();
  }

  @Test
  void withoutChecksumsTheUserIsWarnedAndMustNameTheStandby() throws IOException {
    disks("checksums\toff\n", DIFFERS);
    cli.typing("alice");
    TestCli.Result result = run("verify-disks", "--repair");
    assertThat(result.status()).isEqualTo(3);
    assertThat(result.out()).contains("cannot determine which copy is correct");
    assertThat(changes).isEmpty();
  }
}
