package futago.ui.workshop;

import futago.practice.workshop.AlertInbox;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.scene.layout.VBox;

/// The alerts that the practice lab has received. It polls only while it is shown.
public final class InboxView extends VBox {
  private static final int SECONDS_BETWEEN_READS = 3;
  private static final int MOST_SHOWN = 5;

  private final AlertInbox inbox;
  private final Executor fxExecutor;
  private final Value<List<AlertInbox.Alert>> alerts = new Value<>(List.of());
  private final Value<Optional<Message>> failure = new Value<>(Optional.empty());
  private boolean reading;
  private int ticks;

  /// @param fxExecutor schedules a task on the JavaFX thread
  public InboxView(AlertInbox inbox, Language language, ZoneId zone, Executor fxExecutor) {
    super(6);
    this.inbox = inbox;
    this.fxExecutor = fxExecutor;
    setId("alert-inbox");
    language.observe(() -> draw(language, zone), alerts, failure);
    Widgets.everySecond(this, this::tick);
  }

  private void draw(Language language, ZoneId zone) {
    Widgets.setChildren(this, Widgets.label(language.format("workshop.inbox"), "section-title"));
    failure
        .get()
        .ifPresent(
            why -> getChildren().add(Widgets.wrappingLabel(language.format(why), "field-problem")));
    if (alerts.get().isEmpty() && failure.get().isEmpty()) {
      getChildren().add(Widgets.wrappingLabel(language.format("workshop.inbox.empty"), "faint"));
    }
    for (AlertInbox.Alert alert : alerts.get().stream().limit(MOST_SHOWN).toList()) {
      String from = language.format(alert.received(), zone) + " · " + alert.node();
      getChildren()
          .add(
              Widgets.styled(
                  new VBox(
                      Widgets.label(from, "faint"), Widgets.wrappingLabel(alert.text().strip())),
                  "book-table"));
    }
  }

  private void tick() {
    if (ticks++ % SECONDS_BETWEEN_READS == 0 && !reading) {
      reading = true;
      Thread.startVirtualThread(this::read);
    }
  }

  private void read() {
    try {
      List<AlertInbox.Alert> read = inbox.read();
      fxExecutor.execute(() -> {
        alerts.set(read);
        failure.set(Optional.empty());
      });
    } catch (RemoteException e) {
      fxExecutor.execute(() -> failure.set(Optional.of(e.userMessage())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      fxExecutor.execute(() -> reading = false);
    }
  }
}
