package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.NodeAccess;
import futago.command.Secret;
import futago.local.PrivateFiles;
import futago.operation.PlanningException;
import futago.operation.backup.RestoreEverything;
import futago.operation.backup.RestoreEverything.Purpose;
import futago.operation.recover.NewMachines;
import futago.operation.recover.RecoveryFromBackups;
import futago.operation.recover.Rehearsal;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.OffsiteLocation;
import futago.spec.SpecWriter;
import futago.spec.SshLogin;
import futago.spec.SshSpec;
import futago.stage.backup.RestorePoint;
import futago.text.FileErrors;
import futago.text.Message;
import futago.text.TimestampParser;
import futago.ui.ask.TextForm;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;

/// Restores a cluster onto other machines, from the recovery sheet or as a rehearsal: asks for the
/// machines, saves the derived `cluster.json`, opens that cluster and proposes the restore.
record DisasterController(Frame frame, ConnectTask connectTask) {
  /// The new cluster.
  ///
  /// @param secrets what the restore need not ask for again
  /// @param notes what the user must know before the restore
  private record Derived(
      ClusterSpec spec,
      RestorePoint target,
      Map<String, Secret> secrets,
      Purpose purpose,
      List<Message> notes) {}

  /// Contacts the machines. Blocks.
  private interface Derivation {
    Derived run() throws PlanningException, RemoteException, InterruptedException;
  }

  /// Validates the entries of the form.
  private interface Entries {
    Derivation read(RestorePoint target) throws PlanningException;
  }

  /// The fields that name the two nodes.
  private record NodeFields(
      Supplier<String> first,
      Supplier<String> second,
      Supplier<String> virtualIp,
      Supplier<Optional<String>> disk,
      Supplier<Optional<String>> identity) {
    NodeFields(TextForm form) {
      this(
          form.required("recover.new.form.first", "#new-first"),
          form.required("recover.new.form.second", "#new-second"),
          form.required("recover.new.ask.address", "#new-address"),
          form.optional("recover.new.form.disk", "#new-disk"),
          form.optional("recover.form.identity", "#new-identity"));
    }

    NewMachines read() throws PlanningException {
      return NewMachines.parse(
          List.of(first.get(), second.get()),
          identity.get(),
          Optional.empty(),
          virtualIp.get(),
          disk.get());
    }
  }

  void recover() {
    var form = new TextForm(frame.dialogs(), "recover.new.form.text");
    Supplier<String> location = form.required("sheet.location", "#new-location");
    Supplier<String> third = form.required("recover.new.form.third", "#new-third");
    var nodes = new NodeFields(form);
    ask(form, "recover.new.link", target -> recovery(location.get(), third.get(), nodes, target));
  }

  private Derivation recovery(String location, String third, NodeFields nodes, RestorePoint target)
      throws PlanningException {
    OffsiteLocation place =
        OffsiteLocation.parse(location)
            .orElseThrow(() -> PlanningException.invalidInput(Message.of("recover.new.location")));
    SshSpec login;
    try {
      login = SshLogin.parse(third, nodes.identity().get(), Optional.empty());
    } catch (InvalidSpecException e) {
      throw PlanningException.invalidInput(e.problems().getFirst().message());
    }
    NewMachines machines = nodes.read();
    var recovery =
        new RecoveryFromBackups(this::accessTo, connectTask.connector().secrets().resolver());
    return () -> {
      RecoveryFromBackups.Result found = recovery.from(place, login, machines);
      return new Derived(
          found.spec(), target, found.secrets(), Purpose.REPLACE_ORIGINAL, found.notes());
    };
  }

  void rehearse(ClusterSpec production) {
    var form = new TextForm(frame.dialogs(), "recover.rehearsal.form.text");
    var nodes = new NodeFields(form);
    ask(form, "recover.rehearsal.title", target -> rehearsal(production, nodes.read(), target));
  }

  private Derivation rehearsal(ClusterSpec production, NewMachines spares, RestorePoint target) {
    return () -> {
      Rehearsal rehearsal = Rehearsal.of(production, spares, this::accessTo);
      List<Message> notes = List.of(Message.of("recover.rehearsal.erase"));
      return new Derived(
          rehearsal.spec(), target, rehearsal.obtainLogin(), Purpose.REHEARSAL, notes);
    };
  }

  private NodeAccess accessTo(NodeSpec host) {
    return () -> connectTask.connector().logins().connect(host);
  }

  /// Adds the recovery target to the form, and shows the form.
  private void ask(TextForm form, String title, Entries entries) {
    show(form, title, entries, form.optional("recover.new.form.moment", "#new-moment"));
  }

  private RestorePoint target(String typed) throws PlanningException {
    ZonedDateTime now = frame.context().clock().instant().atZone(ZoneId.systemDefault());
    return RestorePoint.parseOrLast(typed, now)
        .orElseThrow(() -> PlanningException.invalidInput(TimestampParser.problem(typed)));
  }

  /// The form returns with the problems, until the machines are described or the user cancels.
  private void show(
      TextForm form, String title, Entries entries, Supplier<Optional<String>> targetTime) {
    form.open(
        title,
        () -> {
          try {
            Derivation derivation = entries.read(target(targetTime.get().orElse("")));
            form.close();
            start(
                derivation,
                title,
                problems -> {
                  show(form, title, entries, targetTime);
                  form.showProblems(problems);
                });
          } catch (PlanningException e) {
            form.showProblems(e.problems());
          }
        });
  }

  private void start(Derivation derivation, String title, Consumer<List<Message>> failed) {
    Runnable back = frame.backAction();
    Node waiting = connectTask.showWaiting("ui.open.connecting", back);
    Runnable work =
        () -> {
          Runnable outcome = derive(derivation, title, failed);
          connectTask
              .fxExecutor()
              .execute(() -> {
                // The user might have left the waiting screen.
                if (waiting.getScene() != null) {
                  back.run();
                  outcome.run();
                }
              });
        };
    Thread.ofPlatform().daemon().name("futago-recover").start(work);
  }

  /// Returns what to do on the JavaFX thread.
  private Runnable derive(Derivation derivation, String title, Consumer<List<Message>> failed) {
    try {
      Derived derived = derivation.run();
      return () -> offer(derived, title, frame.lines(derived.notes()));
    } catch (RemoteException e) {
      return () -> failed.accept(List.of(e.userMessage(), e.remedy()));
    } catch (PlanningException e) {
      return () -> failed.accept(e.problems());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return () -> {};
    }
  }

  private void offer(Derived derived, String title, String text) {
    frame.dialogs().confirm(title, text, "recover.new.save", false, () -> save(derived, title));
  }

  private void save(Derived derived, String title) {
    String name =
        derived.purpose() == Purpose.REHEARSAL
            ? Rehearsal.fileName(derived.spec())
            : "cluster.json";
    Optional<Path> chosen =
        frame
            .context()
            .files()
            .save(
                FileOpening.question(frame.language(), title, name, Optional.empty()),
                frame.node().getScene().getWindow())
            .map(Path::toAbsolutePath);
    if (chosen.isEmpty()) {
      return;
    }
    Path file = chosen.get();
    try {
      PrivateFiles.writeNew(file, SpecWriter.write(derived.spec()));
      frame.remember(frame.settings().opened(file.toString()));
      frame.confirmReplacing(() -> restore(derived, file));
    } catch (IOException e) {
      Message why =
          e instanceof FileAlreadyExistsException
              ? Message.of("recover.exists", file.toString())
              : Message.of("recover.not-written", file.toString(), FileErrors.reason(e));
      offer(derived, title, frame.language().format(why));
    }
  }

  /// The cluster is opened without a plan, which would ask for a new password and a new key.
  private void restore(Derived derived, Path file) {
    ClusterNodes nodes = connectTask.connector().connections(derived.spec());
    frame.watch(derived.spec(), Optional.of(file), nodes, nodes::close);
    ClusterController cluster = frame.cluster().orElseThrow();
    cluster.checklist().open("backups");
    frame.showPage(ClusterPage.OPERATIONS);
    cluster
        .backups()
        .restore(
            new RestoreEverything(
                derived.target(),
                derived.purpose(),
                frame.context().home(),
                derived.secrets(),
                Set.of()));
  }
}
