package futago.ui.settings;

import java.util.List;
import java.util.Locale;

/// The pages of the wizard, in order.
enum WizardPage {
  HOSTS,
  DISK,
  PROTECTION,
  BACKUPS,
  REVIEW;

  /// Returns the page that has the field with this path.
  static WizardPage of(String path) {
    if (path.matches("nodes\\[\\d]\\.(replication|fencing).*|witness.*|failover.*")) {
      return PROTECTION;
    }
    if (path.matches("nodes\\[\\d]\\.(?!disk).*")) {
      return HOSTS;
    }
    return path.matches("(backup|alerts|prometheus|language).*") ? BACKUPS : DISK;
  }

  /// The name in message keys and ids.
  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  int number() {
    return List.of(values()).indexOf(this) + 1;
  }

  /// Returns the next or the previous page, or this one at either end.
  WizardPage turned(boolean forward) {
    return values()[Math.clamp(forward ? number() : number() - 2, 0, values().length - 1)];
  }

  String titleKey() {
    return "wizard.page." + id();
  }
}
