package futago.ui.diagram;

import futago.cluster.health.Replication;
import futago.cluster.model.Tone;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;

/// Draws what lies between the nodes: the witness, the client network and DRBD.
final class LinksView extends Canvas {
  private static final double LANE = WIDTH - 2 * HOST_WIDTH;
  private static final double WITNESS_Y = HOST_TOP + 22;
  private static final double WITNESS_WIDTH = 124;
  private static final double CLIENT_NETWORK_Y = HOST_TOP + 100;

  private final Arrow drbd = new Arrow("#drbd-link");
  private final Arrow clientNetwork = new Arrow("#client-network", "thin");
  private final List<Arrow> votes = List.of(new Arrow("thin"), new Arrow("thin"));
  private final Label witness;
  private final Label clientNetworkName;
  private final Label replicationNetworkName;
  private final Label state;
  private final Label cut;

  LinksView(Language language) {
    super(language);
    getChildren().addAll(drbd, clientNetwork, votes.getFirst(), votes.getLast());
    witness =
        label(CENTER - WITNESS_WIDTH / 2, WITNESS_Y - 20, WITNESS_WIDTH, 40, "#witness", "device");
    clientNetworkName = label(HOST_WIDTH, CLIENT_NETWORK_Y - 34, LANE, 30, "link-name");
    replicationNetworkName =
        label(HOST_WIDTH, DISK_CENTER - 82, LANE, 30, "#replication-network", "link-name");
    label(HOST_WIDTH, DISK_CENTER - 56, LANE, 34, "link-title").setText("DRBD");
    state = label(HOST_WIDTH, DISK_CENTER + 24, LANE, 30, "#drbd-state", "link-state");
    cut = icon(CENTER, DISK_CENTER, 52, "link-gap");
    witness.textProperty().bind(language.bind("diagram.witness"));
    clientNetworkName.textProperty().bind(language.bind("diagram.link.client"));
    replicationNetworkName.textProperty().bind(language.bind("diagram.link.replication"));
    clientNetwork.draw(
        new Point2D(HOST_WIDTH, CLIENT_NETWORK_Y),
        new Point2D(WIDTH - HOST_WIDTH, CLIENT_NETWORK_Y),
        false);
    for (int host = 0; host < votes.size(); host++) {
      votes
          .get(host)
          .draw(
              new Point2D(side(host, CENTER - WITNESS_WIDTH / 2), WITNESS_Y),
              new Point2D(side(host, HOST_WIDTH), WITNESS_Y),
              true);
    }
  }

  void show(Diagram diagram) {
    Links links = diagram.links();
    showDrbd(links, diagram.hosts().stream().anyMatch(host -> host.disk() == Host.Disk.DIVERGED));
    Stream.of(clientNetwork, clientNetworkName, replicationNetworkName)
        .forEach(part -> part.setVisible(links.clientNetwork().isPresent()));
    links
        .clientNetwork()
        .ifPresent(works -> clientNetwork.style(works ? Tone.PLAIN : Tone.WARN, !works));
    witness.setVisible(links.votes().isPresent());
    List<String> voted = links.votes().orElse(List.of());
    witness.setAccessibleText(language.format("diagram.witness.votes", String.join(", ", voted)));
    for (int host = 0; host < votes.size(); host++) {
      votes.get(host).setVisible(voted.contains(diagram.hosts().get(host).name()));
      votes.get(host).style(Tone.GOOD, false);
    }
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
