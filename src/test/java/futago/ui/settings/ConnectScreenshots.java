package futago.ui.settings;

import futago.cluster.reading.BackupExample;
import futago.command.Secret;
import futago.operation.build.HostReport;
import futago.operation.build.ShareMount;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import futago.ui.Picturing;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.scene.control.Button;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the wizard's pages to `target/screenshots`: `mvn test -Dtest=*Screenshots`.
class ConnectScreenshots {
  private final Map<String, Callable<Picturing.Shown>> views = new LinkedHashMap<>();

  private void view(String name, WizardPage page, Consumer<ConnectModel> fill) {
    views.put(
        "wizard-" + name,
        () -> {
          var language = new Language(Locale.ENGLISH);
          var model = new ConnectModel();
          var tester =
              new HostTester(
                  (_, _) -> {
                    throw new AssertionError("no host is contacted");
                  },
                  Platform::runLater);
          var callbacks =
              new ConnectView.Callbacks(
                  List.of(Path.of("/home/demo/cluster.json")),
                  () -> {},
                  _ -> {},
                  _ -> {},
                  _ -> {},
                  () -> {},
                  new Value<>(Message.of("ui.connect.kept")),
                  _ -> {});
          var view =
              new ConnectView(
                  model,
                  language,
                  new Assistants(tester, (_, _) -> {}, new StubAssistant(), (_, _, _) -> {}),
                  callbacks);
          fill.accept(model);
          return new Picturing.Shown(
              view, language, ((Button) view.lookup("#wizard-" + page.id()))::fire);
        });
  }

  @Test
  void ofEveryState() throws Exception {
    Consumer<ConnectModel> filled = ConnectScreenshots::acceptTheDefaults;
    view("empty", WizardPage.HOSTS, _ -> {});
    for (WizardPage page : WizardPage.values()) {
      view(page.id(), page, filled);
    }
    view("unreachable", WizardPage.HOSTS, filled.andThen(ConnectScreenshots::loseAHost));
    view("untested", WizardPage.HOSTS, filled.andThen(ConnectScreenshots::findUbuntu));
    for (WizardPage page : List.of(WizardPage.HOSTS, WizardPage.DISK, WizardPage.REVIEW)) {
      view("volume-" + page.id(), page, filled.andThen(ConnectScreenshots::findVolumeGroups));
    }
    view("fencing", WizardPage.PROTECTION, filled.andThen(ConnectScreenshots::chooseFencing));
    for (Safeguards.Offsite answer : List.of(Safeguards.Offsite.SERVER, Safeguards.Offsite.DISK)) {
      view(
          "offsite-" + answer.name().toLowerCase(Locale.ROOT),
          WizardPage.BACKUPS,
          filled.andThen(model -> model.safeguards().offsite.set(answer)));
    }
    ClusterSpec shared = BackupExample.spec("{\"to\": \"/mnt/backup\"}");
    view("share", WizardPage.BACKUPS, model -> model.load(shared));
    view(
        "declined",
        WizardPage.BACKUPS,
        model -> model.load(ExampleSpec.template(PlatformName.DEBIAN_COROSYNC)));
    Picturing.of(views);
  }

  private static void acceptTheDefaults(ConnectModel model) {
    List<String> names = List.of("alice", "bob", "carol");
    for (int host = 0; host < names.size(); host++) {
      String address = "192.168.1.1" + (host + 1);
      model.text(FormField.hostAddress(host)).set(address);
      model.checked(
          host,
          new NodeCheck.Found(Reports.of(names.get(host), address, 13, Reports.empty("/dev/sdb"))));
    }
    model.text(FormField.ADDRESS).set("192.168.1.50");
    model.text(AlertFields.MAIL).set("it@example.com");
  }

  private static void findVolumeGroups(ConnectModel model) {
    HostReport alice = Reports.of("alice", "192.168.1.11", 13);
    HostReport bob = Reports.of("bob", "192.168.1.12", 13);
    model.checked(0, new NodeCheck.Found(Reports.withLvmAndDhcp(alice, "ubuntu-vg", 384)));
    model.checked(1, new NodeCheck.Found(Reports.withLvmAndDhcp(bob, "bob-vg", 250)));
  }

  private static void findUbuntu(ConnectModel model) {
    PlatformName name = PlatformName.UBUNTU_COROSYNC;
    var ubuntu = Platforms.planned(name, ExampleSpec.template(name));
    model.checked(
        0,
        new NodeCheck.Found(
            new HostReport(
                "alice",
                "alice",
                ubuntu.title(),
                Optional.of(ubuntu),
                true,
                2048,
                List.of(),
                List.of(),
                Duration.ZERO,
                List.of(),
                false)));
  }

  private static void loseAHost(ConnectModel model) {
    model.checked(
        1,
        new NodeCheck.Failed(
            List.of(
                Message.of("remote.timed-out", "bob", "192.168.1.12", "22"),
                Message.of("remote.timed-out.cure", "bob", "192.168.1.12", "22"))));
  }

  private static void chooseFencing(ConnectModel model) {
    model.safeguards().protection.set(Safeguards.Protection.FENCING);
    model.choose(0, FenceDeviceKind.ALL.get(1));
    model.validateAll();
  }

  private static final class StubAssistant implements BackupAssistant {
    @Override
    public Key createKey(String cluster) {
      return new Key(
          Path.of("/home/user/.config/futago/keys/backup-pgha"), "ssh-ed25519 AAAA futago");
    }

    @Override
    public Optional<Path> chooseKey() {
      return Optional.empty();
    }

    @Override
    public void test(ClusterSpec spec, Consumer<TestResult> done) {
      done.accept(new TestResult(true, List.of(Message.of("ui.backup.test.empty"))));
    }

    @Override
    public void mount(
        ClusterSpec spec, ShareMount share, Secret credentials, Consumer<TestResult> done) {
      done.accept(new TestResult(true, List.of()));
    }
  }
}
