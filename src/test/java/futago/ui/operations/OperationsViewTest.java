package futago.ui.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.Fencing;
import futago.cluster.health.History;
import futago.cluster.health.Incident;
import futago.cluster.health.Uptime;
import futago.cluster.model.OutageCause;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.operation.ScriptedHosts;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.TestToolkit;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The Operations page for backups that were postponed, and its history.
class OperationsViewTest {
  private static final Incident POWER_CUT =
      new Incident(
          Instant.parse("2026-12-26T18:12:05Z"),
          12,
          false,
          OutageCause.NODE_LOST,
          "alice",
          Optional.of("bob"),
          Optional.of(new Fencing("bob", "alice", Instant.parse("2026-12-26T18:12:09Z"))),
          false);
  static final History HISTORY =
      new History(
          List.of(POWER_CUT),
          List.of(new Uptime(30, 2_592_000, 12), new Uptime(365, 9_000_000, 31)));

  private final Language language = new Language(Locale.ENGLISH);

  @BeforeAll
  static void startToolkit() throws Exception {
    TestToolkit.start();
  }

  /// Returns the page of a cluster whose repository failed when it was built.
  static OperationsView postponed(Runnable reopen, Language language) throws Exception {
    ScriptedHosts hosts = ScriptedHosts.afterDisaster();
    ClusterSpec spec = hosts.spec();
    var model = new ChecklistModel(spec);
    model.update(
        new ClusterReader(
                spec,
                new ClusterNodes(spec, node -> () -> hosts.connect(node)),
                InstantSource.system())
            .read());
    var context =
        new OperationsView.Context(
            spec,
            Optional.of(Path.of("cluster.json")),
            false,
            () -> {},
            _ -> {},
            reopen,
            _ -> new Region(),
            Optional.of(Message.of("backups.cause.host-forward")));
    return new OperationsView(
        context, model, Optional.of(new Region()), Optional.empty(), language);
  }

  /// Returns the page of a Debian 12 cluster with PostgreSQL 15 on the given day.
  static OperationsView on(String day, Language language) throws InterruptedException {
    ClusterSpec spec = CapturedCluster.spec();
    ChecklistModel model = OperationsPages.opened(spec, "support");
    InstantSource clock = InstantSource.fixed(Instant.parse(day + "T12:00:00Z"));
    model.update(
        new ClusterReader(
                spec,
                new CapturedCluster("healthy").runsDebian12().configuredBy("0.1.0").connections(),
                clock)
            .read());
    return new OperationsView(
        OperationsPages.context(spec), model, Optional.empty(), Optional.empty(), language);
  }

  @Test
  void theEndOfSupportHasARowOnlyWhileThereIsANotice() throws Exception {
    assertThat(supportRow(on("2025-12-01", language)).isVisible()).isFalse();
    assertThat(String.join(" ", visibleTexts(supportRow(on("2027-06-01", language)))))
        .contains("Debian 12", "PostgreSQL 15 ends on 2027-11-11", "Upgrade PostgreSQL");
  }

  @Test
  void olderNodeProgramsHaveARow() throws Exception {
    Node page = ((ScrollPane) on("2025-12-01", language).getChildren().getFirst()).getContent();

    assertThat(String.join(" ", visibleTexts(page.lookup("#row-version"))))
        .contains("newer node programs");
  }

  private static Node supportRow(OperationsView view) {
    return ((ScrollPane) view.getChildren().getFirst()).getContent().lookup("#row-support");
  }

  @Test
  void postponedBackupsShowTheReasonAndTheWayOn() throws Exception {
    var reopened = new AtomicBoolean();
    OperationsView view = postponed(() -> reopened.set(true), language);
    Node row = ((ScrollPane) view.getChildren().getFirst()).getContent().lookup("#row-backups");

    assertThat(visibleTexts(row))
        .contains("Off", "Test again", "Edit")
        .anyMatch(text -> text.startsWith("Backups are off"))
        .anyMatch(text -> text.contains("does not allow port forwarding"))
        .noneMatch(text -> text.startsWith("Backups go to"));
    ((Button) row.lookup("#backup-test-again")).fire();
    assertThat(reopened).isTrue();
  }

  @Test
  void anIncidentLeadsToItsLog() {
    var asked = new ArrayList<Incident>();
    var view = new HistoryView(new Value<>(HISTORY), asked::add, ZoneId.of("Asia/Tokyo"), language);

    ((Button) view.lookup(".incident-log")).fire();

    assertThat(visibleTexts(view))
        .contains("99.9995 %")
        .anyMatch(text -> text.startsWith("Dec 27, 2026"))
        .anyMatch(text -> text.contains("bob fenced alice"));
    assertThat(asked).containsExactly(POWER_CUT);
  }

  private static List<String> visibleTexts(Node part) {
    return Stream.concat(part.lookupAll(".label").stream(), part.lookupAll(".button").stream())
        .filter(node ->
            Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible))
        .map(node -> ((Labeled) node).getText())
        .toList();
  }
}
