package futago.stage.pacemaker;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.Run;
import futago.command.Template;
import futago.command.WriteFile;
import futago.stage.ServiceConfigDigest;
import java.util.List;
import java.util.Map;

/// The systemd drop-in that keeps Pacemaker running when the kernel kills a PostgreSQL backend for
/// lack of memory. A reload of systemd applies it to the running unit.
final class OomPolicy {
  private static final String DIRECTORY = "/etc/systemd/system/pacemaker.service.d";
  private static final String FILE = DIRECTORY + "/futago.conf";

  /// Detects a run that ended between writing the file and reloading systemd.
  static final ServiceConfigDigest LOADED = new ServiceConfigDigest("oom-policy", List.of(FILE));

  private OomPolicy() {}

  static List<Action> install() {
    return List.of(
        WriteFile.text(FILE, Template.render("guard/pacemaker-oom.conf", Map.of())),
        Run.asRoot("systemctl", "daemon-reload"),
        LOADED.recordDigest());
  }

  /// The caller must reload systemd afterward.
  static List<Action> remove() {
    return List.of(
        LOADED.clear(),
        FileScripts.restore(FILE),
        Run.script("[ ! -d \"$1\" ] || rmdir --ignore-fail-on-non-empty \"$1\"", DIRECTORY));
  }
}
