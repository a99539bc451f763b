package futago.ui.settings;

import futago.platform.Platform;
import futago.spec.BackupRepository;
import futago.spec.OffsiteLocation;
import futago.spec.WitnessRepository;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The wizard's three decisions: protection, backups and alerts. Each starts with the safe answer,
/// which then needs its fields. The fields of another answer keep their text, but have no effect.
final class Safeguards {
  /// What prevents a split brain. Fence devices can also be added to a witness.
  enum Protection {
    WITNESS,
    FENCING,
    NONE
  }

  /// Where the backups go.
  enum Backups {
    WITNESS,
    ELSEWHERE,
    NONE
  }

  /// Where the witness keeps a second copy of the backups.
  enum Offsite {
    SERVER,
    DISK,
    NONE
  }

  enum Alerts {
    SEND,
    NONE
  }

  private static final List<FormField> CHANNELS =
      List.of(
          AlertFields.MAIL,
          AlertFields.WEBHOOK,
          AlertFields.NTFY,
          AlertFields.ALIVE,
          AlertFields.WATCH,
          AlertFields.PROMETHEUS);

  final Value<Protection> protection = new Value<>(Protection.WITNESS);
  final Value<Backups> backups = new Value<>(Backups.WITNESS);

  /// It starts without a copy, because that needs an account or a disk that the build cannot
  /// create.
  final Value<Offsite> offsite = new Value<>(Offsite.NONE);

  final Value<String> diskLabel = new Value<>("FUTAGO");
  final Value<Alerts> alerts = new Value<>(Alerts.SEND);

  private final ConnectModel model;

  Safeguards(ConnectModel model) {
    this.model = model;
    protection.addListener((_, _, now) -> {
      if (now != Protection.WITNESS && backups.get() == Backups.WITNESS) {
        backups.set(Backups.ELSEWHERE);
      }
    });
  }

  /// Derives the answers from the fields that have just been loaded.
  ///
  /// @param decided whether an empty section means "none", rather than "not answered yet"
  void load(boolean decided) {
    if (has(FormField.WITNESS) || !(decided || hasFenceDevice())) {
      protection.set(Protection.WITNESS);
    } else {
      protection.set(hasFenceDevice() ? Protection.FENCING : Protection.NONE);
    }
    if (model.value(FormField.BACKUP).filter(this::isOnWitness).isPresent()
        && setsUpWitness()
        && !has(FormField.BACKUP_IDENTITY)) {
      backups.set(Backups.WITNESS);
      // The saved repository can stay in use without the witness.
      model.text(FormField.BACKUP).set(model.savedRepository().orElse(""));
    } else if (has(FormField.BACKUP)) {
      backups.set(Backups.ELSEWHERE);
    } else {
      backups.set(decided ? Backups.NONE : recommendedBackups());
    }
    alerts.set(decided && !hasChannel() ? Alerts.NONE : Alerts.SEND);
    loadOffsite();
  }

  private void loadOffsite() {
    Optional<OffsiteLocation> disk =
        model
            .value(FormField.OFFSITE)
            .flatMap(OffsiteLocation::parse)
            .filter(place -> place.kind() == OffsiteLocation.Kind.DISK);
    if (disk.isPresent()) {
      diskLabel.set(disk.get().label());
      model.text(FormField.OFFSITE).set("");
      offsite.set(Offsite.DISK);
    } else {
      offsite.set(has(FormField.OFFSITE) ? Offsite.SERVER : Offsite.NONE);
    }
  }

  /// Selects an answer under which a field is used, because the user has been sent to it.
  void enable(FormField field) {
    if (field.equals(FormField.WITNESS)) {
      protection.set(Protection.WITNESS);
    } else if (field.equals(FormField.BACKUP) && backups.get() == Backups.NONE) {
      backups.set(recommendedBackups());
    } else if (field.equals(FormField.OFFSITE) && offsite.get() == Offsite.NONE) {
      offsite.set(Offsite.SERVER);
    } else if (AlertFields.ALL.contains(field)) {
      alerts.set(Alerts.SEND);
    }
  }

  private Backups recommendedBackups() {
    return witnessObstacle().isEmpty() ? Backups.WITNESS : Backups.ELSEWHERE;
  }

  boolean setsUpWitness() {
    return protection.get() == Protection.WITNESS
        && model.text(FormField.WITNESS_LOGIN).get().equals("true");
  }

  /// Changes the typed values as the answers demand.
  void applyTo(Map<FormField, String> values) {
    if (protection.get() != Protection.WITNESS) {
      values.remove(FormField.WITNESS);
    }
    if (backups.get() != Backups.ELSEWHERE) {
      values
          .keySet()
          .removeAll(Set.of(FormField.BACKUP, FormField.BACKUP_IDENTITY, FormField.BACKUP_REGION));
    }
    if (backups.get() == Backups.WITNESS && setsUpWitness()) {
      witnessLocation().ifPresent(to -> values.put(FormField.BACKUP, to));
    }
    if (backups.get() != Backups.WITNESS || offsite.get() == Offsite.NONE) {
      values.remove(FormField.OFFSITE);
    } else if (offsite.get() == Offsite.DISK) {
      values.put(FormField.OFFSITE, "disk:" + diskLabel.get());
    }
    if (alerts.get() == Alerts.NONE) {
      CHANNELS.forEach(values::remove);
    }
  }

  /// Returns what the answers still need, by field path.
  Map<String, List<Message>> problems() {
    var problems = new HashMap<String, List<Message>>();
    BiConsumer<FormField, Message> add = (field, why) -> problems.put(field.path(), List.of(why));
    if (protection.get() == Protection.WITNESS && !has(FormField.WITNESS)) {
      add.accept(FormField.WITNESS, Message.of("wizard.missing.witness"));
    }
    if (protection.get() == Protection.FENCING && !hasFenceDevice()) {
      add.accept(FormField.fenceAgent(0), Message.of("wizard.missing.fencing"));
    }
    if (backups.get() == Backups.WITNESS) {
      witnessObstacle().ifPresent(why -> add.accept(FormField.BACKUP, why));
    }
    if (backups.get() == Backups.ELSEWHERE && !has(FormField.BACKUP)) {
      add.accept(FormField.BACKUP, Message.of("wizard.missing.backups"));
    }
    if (backups.get() == Backups.WITNESS
        && offsite.get() == Offsite.SERVER
        && !has(FormField.OFFSITE)) {
      add.accept(FormField.OFFSITE, Message.of("offsite.wizard.missing"));
    }
    if (alerts.get() == Alerts.SEND && !hasChannel()) {
      add.accept(AlertFields.MAIL, Message.of("wizard.missing.alerts"));
    }
    return problems;
  }

  /// Says why the third machine cannot hold the backups, as far as the inspections show.
  Optional<Message> witnessObstacle() {
    if (!setsUpWitness()) {
      return Optional.of(Message.of("wizard.backups.no-witness"));
    }
    if (model.savedRepository().filter(this::isOnWitness).isPresent() || !lacksSftp()) {
      return Optional.empty();
    }
    String needed = model.platform().orElseThrow().title();
    return model
        .report(ConnectModel.WITNESS)
        .filter(third -> !third.platform().map(Platform::title).equals(Optional.of(needed)))
        .map(third -> Message.of("wizard.backups.other-system", needed, third.system()));
  }

  /// Whether the hosts are known to get a pgBackRest without SFTP.
  boolean lacksSftp() {
    String version = AsciiNormalizer.text(model.text(FormField.VERSION).get());
    return model.platform().filter(platform -> !platform.supportsSftpBackups(version)).isPresent();
  }

  /// SFTP is preferred, because the versions on the three machines then need not match.
  private Optional<String> witnessLocation() {
    // Until the hosts are inspected, PostgreSQL 15 suggests Debian 12.
    boolean needsHost =
        model.platform().isEmpty()
            ? model.value(FormField.VERSION).equals(Optional.of("15"))
            : lacksSftp();
    var kind = needsHost ? BackupRepository.Kind.HOST : BackupRepository.Kind.SFTP;
    FormField.Login login = FormField.login(ConnectModel.WITNESS);
    // The port of another SSH host is a forwarded one, which the nodes do not use.
    Optional<Integer> port =
        model
            .value(login.port())
            .filter(typed -> typed.matches("[0-9]{1,5}") && !has(login.host()))
            .map(Integer::valueOf);
    return model
        .savedRepository()
        .filter(this::isOnWitness)
        .or(() ->
            Optional.of(WitnessRepository.location(kind, witnessAddress(), port))
                .filter(this::isOnWitness));
  }

  private boolean isOnWitness(String location) {
    return BackupRepository.parse(location)
        .filter(each -> WitnessRepository.isAt(each, witnessAddress()))
        .isPresent();
  }

  private String witnessAddress() {
    return AsciiNormalizer.text(model.text(FormField.WITNESS).get());
  }

  private boolean hasFenceDevice() {
    return Stream.of(0, 1)
        .anyMatch(node -> !model.fenceDeviceKind(node).get().equals(FenceDeviceKind.NONE));
  }

  private boolean hasChannel() {
    return CHANNELS.stream().anyMatch(this::has);
  }

  private boolean has(FormField field) {
    return model.value(field).isPresent();
  }
}
