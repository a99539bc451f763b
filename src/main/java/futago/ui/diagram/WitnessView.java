package futago.ui.diagram;

import futago.cluster.model.Tone;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;

/// Draws the third machine between the nodes, and an arrow to each node that has its vote.
final class WitnessView extends Canvas {
  private static final double BOX_WIDTH = 160;
  private static final double LEFT = CENTER - BOX_WIDTH / 2;
  private static final double TOP = HOST_TOP + 2;
  private static final double VOTE_Y = TOP + 31;

  /// The client network's line leaves room only for the name and the state.
  private static final double SHORT_HEIGHT = 62;

  private static final double FULL_HEIGHT = 96;

  private final Region box = Widgets.styled(new Region(), "#witness", "diagram-host");
  private final List<Arrow> votes = List.of(new Arrow("thin"), new Arrow("thin"));
  private final Label state;
  private final Tooltip address = new Tooltip();
  private final Label count;

  WitnessView(Language language) {
    super(language);
    place(box, LEFT, TOP, BOX_WIDTH, FULL_HEIGHT);
    Label name = line(2, 32, "witness-name");
    name.textProperty().bind(language.bind("diagram.witness"));
    name.setTooltip(address);
    state = line(32, 28, "#witness-state", "witness-state");
    count = line(60, 28, "#witness-votes", "witness-fact");
    getChildren().addAll(votes);
    for (int host = 0; host < votes.size(); host++) {
      votes
          .get(host)
          .draw(
              new Point2D(side(host, LEFT), VOTE_Y),
              new Point2D(side(host, HOST_WIDTH), VOTE_Y),
              true);
      votes.get(host).style(Tone.GOOD, false);
    }
  }

  private Label line(double y, double height, String... names) {
    return shrinkingLabel(LEFT + 6, TOP + y, BOX_WIDTH - 12, height, names);
  }

  void show(Diagram diagram) {
    setVisible(diagram.links().witness().isPresent());
    diagram.links().witness().ifPresent(witness -> show(witness, diagram));
  }

  private void show(Witness witness, Diagram diagram) {
    boolean hasRoom = diagram.links().clientNetwork().isEmpty();
    box.setMinHeight(hasRoom ? FULL_HEIGHT : SHORT_HEIGHT);
    box.setMaxHeight(box.getMinHeight());
    count.setVisible(hasRoom);
    Widgets.toggleStyle(box, "away", witness.state().tone == Tone.WARN);
    state.setText(language.format(witness.state().label));
    setTone(state, witness.state().tone);
    count.setText(language.format("diagram.witness.count", witness.votes()));
    address.setText(witness.address());
    box.setAccessibleText(
        language.format("diagram.witness.votes", String.join(", ", witness.votesFor())));
    for (int host = 0; host < votes.size(); host++) {
      votes.get(host).setVisible(witness.votesFor().contains(diagram.hosts().get(host).name()));
    }
  }
}
