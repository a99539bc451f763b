package futago.ui.settings;

import futago.cluster.reading.BackupExample;
import futago.command.Secret;
import futago.operation.build.HostReport;
import futago.operation.build.ShareMount;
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
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the cluster form in all its states to `target/screenshots`: `mvn test
/// -Dtest=*Screenshots`.
class ConnectScreenshots {
  private final Map<String, Callable<Picturing.Shown>> views = new LinkedHashMap<>();

  private void view(String name, Consumer<ConnectModel> fill) {
    views.put(
        "connect-" + name,
        () -> {
          var language = new Language(Locale.ENGLISH);
          var model = new ConnectModel();
          var tester =
              new HostTester(
                  (_, _) -> {
                    throw new AssertionError("nobody tests");
                  },
                  Platform::runLater);
          List<Path> recent = List.of(Path.of("/home/demo/cluster.json"));
          var ways =
              new ConnectView.Callbacks(
                  recent,
                  () -> {},
                  _ -> {},
                  _ -> {},
                  _ -> {},
                  () -> {},
                  new Value<>(Message.of("ui.connect.kept")),
                  _ -> {});
          var view =
              new ConnectView(model, language, tester, new StubAssistant(), (_, _, _) -> {}, ways);
          fill.accept(model);
          boolean below = name.matches("protected.*|alerts.*|share");
          return new Picturing.Shown(view, language, () -> scroll(view, below));
        });
  }

  private static void scroll(Region view, boolean below) {
    if (below) {
      view.layout();
      ((ScrollPane) view.lookup(".scroll-pane")).setVvalue(1);
    }
  }

  @Test
  void ofEveryState() throws Exception {
    view("empty", _ -> {});
    view("wrong", ConnectScreenshots::wrong);
    view(
        "tested",
        model -> {
          model.load(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
          model.checked(0, new NodeCheck.Found(report("alice", "alice", Duration.ZERO)));
          model.checked(1, new NodeCheck.Found(report("bob", "debian", Duration.ofSeconds(-42))));
        });
    view(
        "half",
        model -> {
          model.load(ExampleSpec.of(Optional.empty()));
          model.checked(0, new NodeCheck.Testing());
          model.checked(
              1,
              new NodeCheck.Failed(
                  List.of(
                      Message.of("remote.timed-out", "bob", "192.168.137.102", "22"),
                      Message.of("remote.timed-out.cure", "bob", "192.168.137.102", "22"))));
        });
    view("protected", ConnectScreenshots::protect);
    ClusterSpec backedUp = BackupExample.spec("{\"to\": \"pgbackrest://backup@vault/srv/pg\"}");
    view("protected-backups", model -> model.load(backedUp));
    view(
        "protected-wrong",
        model -> {
          protect(model);
          model.text(FormField.linkAddress(1)).set("10.0.0");
          model.text(FormField.fenceOption(0, "ip")).set("");
          model.text(FormField.fenceExtraOptions(1)).set("lanplus password=x");
          model.text(FormField.WITNESS).set("witness.example");
          model.validateAll();
        });
    view(
        "alerts",
        model -> {
          model.load(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
          model.text(AlertFields.MAIL).set("it@example.com");
          model.text(AlertFields.BY).set("smtp://mail.example.com:587");
          model.text(AlertFields.WEBHOOK).set("https://hooks.slack.com/...");
        });
    view("alerts-webhook", model -> channel(model, AlertFields.WEBHOOK));
    view("alerts-outside", model -> channel(model, AlertFields.ALIVE));
    ClusterSpec shared = BackupExample.spec("{\"to\": \"/mnt/backup\"}");
    view("share", model -> model.load(shared));
    Picturing.of(views);
  }

  private static void channel(ConnectModel model, FormField url) {
    model.load(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    model.text(url).set("https://hooks.example.com/...");
  }

  private static void protect(ConnectModel model) {
    model.load(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    model.text(FormField.PAUSE).set("10");
    model.checked(0, new NodeCheck.Found(report("alice", "alice", Duration.ZERO)));
    for (int node = 0; node < 2; node++) {
      model.text(FormField.linkInterface(node)).set("eth1");
      model.text(FormField.linkAddress(node)).set("10.0.0." + (node + 1));
    }
    model.text(FormField.WITNESS).set("192.168.137.9");
    model.choose(0, FenceDeviceKind.of("fence_pve", Map.of("ip", "", "username", "", "plug", "")));
    model.choose(1, FenceDeviceKind.OTHER);
    model.text(FormField.fenceAgent(1)).set("fence_ilo5");
    model.text(FormField.fenceOption(0, "ip")).set("192.168.137.11");
  }

  private static void wrong(ConnectModel model) {
    model.text(FormField.nodeName(0)).set("alice");
    model.text(FormField.nodeName(1)).set("alice");
    model.text(FormField.nodeAddress(0)).set("192.168.137");
    model.text(FormField.nodeAddress(1)).set("192.168.137.102");
    model.text(FormField.login(1).port()).set("70000");
    model.text(FormField.ADDRESS).set("192.168.140.201");
    model.text(FormField.DRBD_MOUNT).set("/usr");
    model.text(FormField.PORT).set("7788");
    model.validateAll();
  }

  private static HostReport report(String node, String name, Duration ahead) {
    return new HostReport(
        node,
        name,
        "Debian GNU/Linux 12 (bookworm)",
        true,
        true,
        1994,
        List.of(
            new HostReport.Disk("/dev/sda", 8L << 30, Optional.empty(), Optional.empty(), true),
            new HostReport.Disk(
                "/dev/sda1", 8L << 30, Optional.of("ext4"), Optional.of("/"), false),
            new HostReport.Disk("/dev/sdb", 16L << 30, Optional.empty(), Optional.empty(), true),
            new HostReport.Disk("/dev/sdb1", 16L << 30, Optional.empty(), Optional.empty(), false),
            new HostReport.Disk(
                "/dev/sdc", 4L << 30, Optional.of("LVM2_member"), Optional.empty(), false)),
        List.of(
            new HostReport.Interface("eth0", "192.168.137.101", 24),
            new HostReport.Interface("eth1", "10.0.0.1", 24)),
        ahead,
        name.equals(node) ? List.of() : List.of("corosync 3.1.7-1", "postgresql 15+248"),
        false);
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
