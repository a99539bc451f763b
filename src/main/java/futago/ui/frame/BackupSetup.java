package futago.ui.frame;

import futago.cluster.health.StorageMessages;
import futago.command.Secret;
import futago.local.Folders;
import futago.operation.build.ShareMount;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.remote.ssh.SshKeys;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessRepository;
import futago.stage.backup.RepositoryCheck;
import futago.text.Message;
import futago.ui.settings.BackupAssistant;
import futago.ui.settings.TestResult;
import futago.ui.theme.FileDialogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Creates keys, mounts shares and tests repositories for the backup section of the form.
record BackupSetup(Frame frame, ConnectTask connectTask) implements BackupAssistant {
  @Override
  public Key createKey(String cluster) throws IOException {
    WindowContext context = frame.context();
    String name = "backup-" + cluster.strip().replaceAll("[^A-Za-z0-9_-]", "_");
    Path file =
        new Folders(context.environment(), context.home())
            .settings()
            .resolve("keys")
            .resolve(name)
            .toAbsolutePath();
    return new Key(file, SshKeys.publicKeyOfNewOrExisting(file, "futago-" + name));
  }

  @Override
  public Optional<Path> chooseKey() {
    Optional<Path> directory =
        Optional.of(frame.context().home().resolve(".ssh")).filter(Files::isDirectory);
    var request =
        new FileDialogs.ChooserRequest(
            frame.language().format("ui.backup.identity"), "", directory, List.of());
    return frame.context().files().open(request, frame.node().getScene().getWindow());
  }

  @Override
  public void test(ClusterSpec spec, Consumer<TestResult> done) {
    boolean onWitness = WitnessRepository.isUsedBy(spec);
    new SiteTester(connectTask)
        .start(
            onWitness ? spec : spec.withoutWitness(),
            site -> describe(connectTask.connector().backups().test(site), onWitness),
            done);
  }

  @Override
  public void mount(
      ClusterSpec spec, ShareMount share, Secret credentials, Consumer<TestResult> done) {
    new SiteTester(connectTask)
        .start(spec.withoutWitness(), site -> mountOnBoth(site, share, credentials), done);
  }

  private static TestResult mountOnBoth(Site site, ShareMount share, Secret credentials)
      throws RemoteException, InterruptedException {
    boolean passed = true;
    var messages = new ArrayList<Message>();
    for (NodeSpec node : site.survey().spec().nodes()) {
      String name = node.name();
      Optional<Message> failure = share.mountOn(name, site.nodes().get(name), credentials);
      passed &= failure.isEmpty();
      messages.add(failure.orElse(Message.of("backups.share.mounted", name, share.directory())));
    }
    return new TestResult(passed, messages);
  }

  private static TestResult describe(RepositoryCheck check, boolean onWitness) {
    return switch (check) {
      case RepositoryCheck.Empty(Optional<Long> free, _) when onWitness && free.isPresent() ->
          new TestResult(
              true,
              List.of(
                  Message.of(
                      "wizard.test.space",
                      StorageMessages.size(free.get()),
                      WitnessRepository.DIRECTORY)));
      case RepositoryCheck.Empty _, RepositoryCheck.KeyNotSaved _ ->
          new TestResult(true, List.of(Message.of("ui.backup.test.empty")));
      case RepositoryCheck.HasBackups _ ->
          new TestResult(true, List.of(Message.of("ui.backup.test.in-use")));
      case RepositoryCheck.WrongKey _ ->
          new TestResult(false, List.of(Message.of("ui.backup.test.wrong-key")));
      case RepositoryCheck.Failed(Map<String, Message> why) ->
          new TestResult(false, why.values().stream().distinct().toList());
      case RepositoryCheck.FailedInUse(Map<String, Message> why) ->
          new TestResult(false, why.values().stream().distinct().toList());
    };
  }
}
