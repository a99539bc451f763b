package futago.operation.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.BackupExample;
import futago.command.Secret;
import futago.platform.Platforms;
import futago.remote.CommandResult;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupKey;
import futago.stage.backup.RepositoryCheck;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests where the backup key comes from, and that a plan never uses a key the user has not saved.
class BackupAccessTest implements BackupAccess.UserPrompt {
  private static final String KEY = "0123456789ABCDEFGHJKMNPQRSTV";
  private final ScriptedNode alice = new ScriptedNode("alice");
  private final ScriptedNode bob = new ScriptedNode("bob");
  private final List<String> typed = new ArrayList<>();
  private final List<Secret> shown = new ArrayList<>();
  private boolean writesDown = true;

  @Override
  public Optional<Secret> secret(Message question) {
    return typed.isEmpty() ? Optional.empty() : Optional.of(Secret.of(typed.removeFirst()));
  }

  @Override
  public boolean confirmSaved(Secret key) {
    shown.add(key);
    return writesDown;
  }

  @Test
  void aNewKeyCountsOnceThePersonHasIt() throws Exception {
    assertThat(input("", "", "empty").secrets().key()).isEqualTo(shown.getFirst());
    writesDown = false;
    assertThat(input("", "", "empty").repositoryCheck())
        .isInstanceOf(RepositoryCheck.KeyNotSaved.class);
  }

  @Test
  void aNewNodeGetsTheOthersKeyByStandardInputAlone() throws Exception {
    assertThat(input("", KEY, "locked").secrets().key()).isEqualTo(Secret.of(KEY));
    assertThat(alice.runs().toString()).contains("openssl").doesNotContain(KEY);
    assertThat(shown).isEmpty();
  }

  @Test
  void newHostsAskUntilTheKeyOpensTheOldBackups() throws Exception {
    typed.addAll(List.of("A".repeat(28), "oi23-4567-89ab-cdef-ghjk-mnpq-rstv"));
    assertThat(input("", "", "locked").repositoryCheck())
        .isEqualTo(new RepositoryCheck.HasBackups("7", "15"));
  }

  @Test
  void noKeyIsMadeOnAGuess() throws Exception {
    assertThat(input("", "", "locked").repositoryCheck()).isEqualTo(new RepositoryCheck.WrongKey());
    assertThat(input("", "", "").repositoryCheck()).isInstanceOf(RepositoryCheck.Failed.class);
    assertThat(input("?", "", "empty").repositoryCheck().toString()).contains("backups.key.untold");
    assertThat(input("ANOTHER", KEY, "empty").repositoryCheck().toString())
        .contains("backups.key.differs");
    assertThat(shown).isEmpty();
  }

  @Test
  void onlyTheRepositoryInUseIsNotWaitedFor() throws Exception {
    for (boolean inUse : List.of(true, false)) {
      var node = new ScriptedNode("alice").answersOthers(inUse ? 0 : 1, "");
      node.on("repo1-cipher-pass", (_, _) -> new CommandResult(0, KEY + "\n\n.\n", ""))
          .on("openssl", 1, "futago-backup: no answer in time");
      assertThat(access(node, node).resolveQuickly(this).repositoryCheck())
          .isInstanceOf(inUse ? RepositoryCheck.FailedInUse.class : RepositoryCheck.Failed.class);
      assertThat(node.runs().toString()).contains(inUse ? "patience=3 " : "patience=30 ");
    }
  }

  /// @param repository what the repository check prints for any key other than the correct one
  private BackupInput input(String onAlice, String onBob, String repository) throws Exception {
    Map.of(alice, onAlice, bob, onBob)
        .forEach((node, key) ->
            node.on("repo1-cipher-pass", (_, _) -> new CommandResult(0, key + "\n\n.\n", ""))
                .on(
                    "openssl",
                    (run, _) ->
                        new CommandResult(
                            0,
                            new String(run.input().bytes(), StandardCharsets.UTF_8).startsWith(KEY)
                                ? "db-system-id=7\ndb-version=15"
                                : repository,
                            "")));
    BackupAccess access = access(alice, bob);
    return access.withKey(access.resolve(this), BackupKey.generate(), this);
  }

  private static BackupAccess access(ScriptedNode alice, ScriptedNode bob) throws Exception {
    ClusterSpec spec = BackupExample.spec("{\"to\": \"/mnt/nas\"}");
    var site =
        new Site(
            Map.of("alice", alice, "bob", bob),
            new HostSurvey(spec, Map.of()),
            Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
            Map.of());
    return new BackupAccess(site, Map.of(), Path.of("."));
  }
}
