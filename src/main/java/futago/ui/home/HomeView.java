package futago.ui.home;

import futago.spec.ExampleSpec;
import futago.text.Message;
import futago.ui.diagram.Diagram;
import futago.ui.diagram.DiagramView;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The Home page: the known clusters and, below them, the three main choices. Enter opens the first
/// cluster or, if there is none, the simulation.
public final class HomeView extends VBox {
  private static final double WIDTH = 960;
  private static final double GAP = 14;
  private static final double TEXT_WIDTH = 360;
  private static final double PICTURE_HEIGHT = 300;

  private final Language language;
  private final Button first;

  /// A main choice.
  ///
  /// @param id identifies it in tests
  /// @param title the message key of its button
  /// @param text the message key of its description
  /// @param variants links to other ways of doing the same
  public record MainChoice(
      String id, Icon icon, String title, String text, Runnable enter, List<Node> variants) {
    public MainChoice {
      variants = List.copyOf(variants);
    }
  }

  /// @param others links to everything else
  /// @param clusters the cards of the known clusters
  public HomeView(
      Language language, List<MainChoice> choices, List<Node> others, List<ClusterCard> clusters) {
    super(GAP);
    this.language = language;
    boolean explained = clusters.isEmpty();
    var cards =
        new EqualColumns(
            GAP, choices.stream().map(choice -> card(choice, explained)).toArray(Node[]::new));
    var links = new FlowPane(28, 4, others.toArray(Node[]::new));
    links.setAlignment(Pos.CENTER);
    var options = new VBox(GAP, cards, links);
    options.setMaxWidth(WIDTH);
    options.setMinHeight(USE_PREF_SIZE);
    getChildren().addAll(explained ? introduction() : list(clusters), options);
    first = explained ? (Button) cards.lookup("#enter-today") : clusters.getFirst().openButton();
    makeDefault(Widgets.styled(first, "primary"));
    setAlignment(Pos.CENTER);
    Widgets.toggleStyle(Widgets.styled(this, "welcome"), "known", !explained);
  }

  /// Focuses the default button.
  public void focus() {
    // A ScrollPane's content joins the scene only after CSS is applied.
    applyCss();
    first.requestFocus();
  }

  private Node list(List<ClusterCard> clusters) {
    var list = new VBox(10, Widgets.label(language.bind("ui.home.title"), "slide-title"));
    list.getChildren().addAll(clusters);
    ScrollPane pane = Widgets.readingPane(list, language.bind("ui.home.title"));
    pane.setMaxWidth(WIDTH);
    return Widgets.growHeight(pane);
  }

  private Node introduction() {
    var text =
        new VBox(
            8,
            Widgets.wrappingLabel(
                language.bind("ui.welcome.title"), "#welcome-title", "welcome-title"),
            Widgets.wrappingLabel(language.bind("ui.welcome.text"), "welcome-text"));
    text.setAlignment(Pos.CENTER_LEFT);
    text.setMinWidth(TEXT_WIDTH);
    text.setMaxWidth(TEXT_WIDTH);
    var picture = new DiagramView(language, InstantSource.system(), () -> true);
    picture.show(Diagram.example(ExampleSpec.of(Optional.empty()), Message.of("talk.row.first")));
    var both = new HBox(32, text, Widgets.growWidth(picture));
    both.setMaxSize(WIDTH, PICTURE_HEIGHT);
    return Widgets.growHeight(both);
  }

  private Node card(MainChoice choice, boolean explained) {

    Button button =
        Widgets.button(
            choice.icon().of(20),
            language.bind(choice.title()),
            choice.enter(),
            "#enter-" + choice.id(),
            "main-choice");
    button.setMaxWidth(Double.MAX_VALUE);
    Widgets.toggleStyle(button, "primary", explained);
    Label text = Widgets.wrappingLabel(language.bind(choice.text()), "card-text");
    Widgets.setShown(text, explained);
    var card =
        new VBox(8, button, text, new FlowPane(16, 2, choice.variants().toArray(Node[]::new)));
    card.setMinWidth(0);
    return Widgets.styled(card, "card", "welcome-card");
  }

  private static void makeDefault(Button button) {
    button.setDefaultButton(true);
    // Wait for the scene; if requested earlier, the focus would go to the top bar.
    button
        .sceneProperty()
        .addListener((_, before, scene) -> {
          if (before == null && scene != null) {
            button.requestFocus();
          }
        });
  }
}
