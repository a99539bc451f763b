package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.glass.ui.Application;
import com.sun.javafx.tk.TKClipboard;
import futago.simulator.SimulatedCluster;
import futago.spec.PlatformName;
import futago.spec.SpecWriter;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Scene;
import javafx.scene.input.DragEvent;
import javafx.scene.input.Dragboard;
import javafx.scene.input.PickResult;
import javafx.scene.input.TransferMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests opening files by drag and drop and by desktop events. The hosts are simulated.
@Tag("medium")
class FileOpeningTest extends WindowFixture {
  private SimulatedCluster simulated;
  private Path file;

  @Override
  WindowContext context() throws Exception {
    simulated = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC);
    file =
        Files.writeString(
            home.resolve("双子 a.futago"), SpecWriter.write(simulated.simulation.spec()));
    return TestWindow.context(
        home,
        Map.of("FUTAGO_POSTGRES_PASSWORD", "a password of postgres's"),
        (node, _, _) -> simulated.connect(node));
  }

  @AfterEach
  @Override
  void close() throws Exception {
    super.close();
    simulated.close();
  }

  @Test
  void aDroppedFileIsOpened() {
    assertThat(drag(DragEvent.DRAG_OVER, file).isAccepted()).isTrue();
    drag(DragEvent.DRAG_DROPPED, file);
    assertIsOpened();
  }

  @Test
  void aFileThatTheSystemNamesIsOpened() {
    window.on(() -> {
      FileOpening.handleOpenFileEvents(window.frame());
      Application desktop = Application.GetApplication();
      desktop.getEventHandler().handleOpenFilesAction(desktop, 0, new String[] {file.toString()});
    });
    assertIsOpened();
  }

  private void assertIsOpened() {
    window.await(() -> window.frame().session().isPresent());
    assertThat(window.frame().session().orElseThrow().opened().file()).contains(file);
    assertThat(window.frame().settings().recent()).containsExactly(file.toString());
  }

  @Test
  void aFileThatIsNoClusterSaysSoAndLeavesWhatWasThere() throws Exception {
    Files.writeString(file, "{\"name\": 1}");
    window.click("#enter-hosts");
    drag(DragEvent.DRAG_DROPPED, file);
    window.await(() -> window.frame().isDialogOpen());
    assertThat(window.has(".connect-view")).isTrue();
    assertThat(drag(DragEvent.DRAG_OVER, file).isAccepted()).isFalse();
  }

  /// Fires the event that JavaFX sends when another program drags a file over the window.
  private DragEvent drag(EventType<DragEvent> type, Path dragged) {
    var carried =
        (TKClipboard)
            Proxy.newProxyInstance(
                TKClipboard.class.getClassLoader(),
                new Class<?>[] {TKClipboard.class},
                (_, method, _) ->
                    switch (method.getName()) {
                      case "hasContent" -> true;
                      case "getTransferModes" -> Set.of(TransferMode.COPY);
                      case "getContent" -> List.of(dragged.toFile());
                      default -> throw new UnsupportedOperationException(method.getName());
                    });
    return window.ask(() -> {
      var make = Dragboard.class.getDeclaredMethod("createDragboard", TKClipboard.class);
      make.setAccessible(true);
      var board = (Dragboard) make.invoke(null, carried);
      Scene scene = window.stage().getScene();
      var place = new PickResult(scene.getRoot(), 400, 300);
      var event =
          new DragEvent(type, board, 400, 300, 400, 300, TransferMode.COPY, null, scene, place);
      Event.fireEvent(scene, event);
      return event;
    });
  }
}
