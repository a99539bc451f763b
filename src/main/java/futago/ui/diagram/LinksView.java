package futago.ui.diagram;

import futago.cluster.health.Replication;
import futago.cluster.model.Tone;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;

/// Draws what lies between the nodes: the client network and DRBD.
final class LinksView extends Canvas {
  private static final double LANE = WIDTH - 2 * HOST_WIDTH;
  private static final double CLIENT_NETWORK_Y = HOST_TOP + 100;

  private final Arrow drbd = new Arrow("#drbd-link");
  private final Arrow clientNetwork = new Arrow("#client-network", "thin");
  private final Label clientNetworkName;
  private final Label replicationNetworkName;
  private final Label state;
  private final Label cut;

  LinksView(Language language) {
    super(language);
    getChildren().addAll(drbd, clientNetwork);
    clientNetworkName = label(HOST_WIDTH, CLIENT_NETWORK_Y - 34, LANE, 30, "link-name");
    replicationNetworkName =
        label(HOST_WIDTH, DISK_CENTER - 82, LANE, 30, "#replication-network", "link-name");
    label(HOST_WIDTH, DISK_CENTER - 56, LANE, 34, "link-title").setText("DRBD");
    state = label(HOST_WIDTH, DISK_CENTER + 24, LANE, 30, "#drbd-state", "link-state");
    cut = icon(CENTER, DISK_CENTER, 52, "link-gap");
    clientNetworkName.textProperty().bind(language.bind("diagram.link.client"));
    replicationNetworkName.textProperty().bind(language.bind("diagram.link.replication"));
    clientNetwork.draw(
        new Point2D(HOST_WIDTH, CLIENT_NETWORK_Y),
        new Point2D(WIDTH - HOST_WIDTH, CLIENT_NETWORK_Y),
        false);
  }

  void show(Diagram diagram) {
    Links links = diagram.links();
    showDrbd(links, diagram.hosts().stream().anyMatch(host -> host.disk() == Host.Disk.DIVERGED));
    Stream.of(clientNetwork, clientNetworkName, replicationNetworkName)
        .forEach(part -> part.setVisible(links.clientNetwork().isPresent()));
    links
        .clientNetwork()
        .ifPresent(works -> clientNetwork.style(works ? Tone.PLAIN : Tone.WARN, !works));
  }

  private void showDrbd(Links links, boolean diverged) {
    int source = links.direction() == Replication.Direction.LEFT ? 1 : 0;
    boolean flows =
        links.replication() == Replication.State.CONNECTED
            || links.replication() == Replication.State.SYNCING;
    Tone broken = diverged ? Tone.BAD : Tone.WARN;
    Tone tone =
        flows || links.replication() == Replication.State.UNKNOWN
            ? links.replication().tone()
            : broken;
    drbd.draw(
        new Point2D(side(source, HOST_WIDTH + 6), DISK_CENTER),
        new Point2D(side(source, WIDTH - HOST_WIDTH - 6), DISK_CENTER),
        links.direction() != Replication.Direction.NONE);
    drbd.style(tone, !flows);
    state.setText(language.format(links.label()));
    setTone(state, tone);
    setTone(cut, tone);
    cut.setVisible(links.isCut() || links.replication() == Replication.State.CUT);
    cut.setGraphic((links.isCut() ? Icon.CUT : Icon.CLOSE).of(42));
    drbd.setAccessibleText("DRBD: " + state.getText());
  }
}
