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
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The Home page: the known clusters and, below them, the start options. Enter opens the first
/// cluster or, if there is none, the exercises.
public final class HomeView extends VBox {
  private static final double WIDTH = 936;
  private static final double GAP = 14;
  private static final double TEXT_WIDTH = 360;
  private static final double PICTURE_HEIGHT = 300;

  private final Language language;

  private final Button first;

  /// A start option. Its texts are message keys.
  ///
  /// @param id identifies the button in tests
  /// @param text describes what will happen
  /// @param button the label of the button
  /// @param links additional links below the text
  /// @param enter runs when the button is pressed
  public record StartOption(
      String id,
      Icon icon,
      String title,
      String text,
      String button,
      List<Node> links,
      Runnable enter) {
    public StartOption {
      links = List.copyOf(links);
    }
  }

  /// The two main choices.
  public record MainChoices(Runnable talk, Runnable exercises) {}

  /// @param practice the options that change no real host
  /// @param own the options for the user's own hosts
  /// @param clusters the cards of the known clusters
  public HomeView(
      Language language,
      MainChoices main,
      List<StartOption> practice,
      List<StartOption> own,
      List<ClusterCard> clusters) {
    this.language = language;
    boolean explained = clusters.isEmpty();
    var options =
        new VBox(
            explained ? GAP : 8,
            row(practice, option -> card(option, explained)),
            row(own, option -> strip(option, explained)));
    options.setMaxWidth(WIDTH);
    options.setMinHeight(USE_PREF_SIZE);
    Button talk =
        Widgets.button(
            Icon.TALK.of(20), language.bind("ui.welcome.talk"), main.talk(), "#enter-talk");
    Button exercises =
        Widgets.button(
            Icon.EXERCISES.of(20),
            language.bind("ui.welcome.exercises"),
            main.exercises(),
            "#enter-exercises");
    if (explained) {
      Widgets.setChildren(this, introduction(exercises, talk), options);
      setSpacing(GAP);
    } else {
      options.getChildren().addFirst(new EqualColumns(GAP, exercises, talk));
      var list = new VBox(10, Widgets.label(language.bind("ui.home.title"), "slide-title"));
      list.getChildren().addAll(clusters);
      ScrollPane pane =
          Widgets.growHeight(Widgets.readingPane(list, language.bind("ui.home.title")));
      pane.setMaxWidth(WIDTH);
      Widgets.setChildren(Widgets.styled(this, "known"), pane, options);
    }
    first = explained ? exercises : clusters.getFirst().openButton();
    makeDefault(Widgets.styled(first, "primary"));
    setAlignment(Pos.CENTER);
    Widgets.styled(this, "welcome");
  }

  /// Focuses the default button.
  public void focus() {
    // A ScrollPane's content joins the scene only after CSS is applied.
    applyCss();
    first.requestFocus();
  }

  private Node introduction(Button... choices) {
    var text =
        new VBox(
            8,
            Widgets.wrappingLabel(
                language.bind("ui.welcome.title"), "#welcome-title", "welcome-title"),
            Widgets.wrappingLabel(language.bind("ui.welcome.text"), "welcome-text"));
    for (Button choice : choices) {
      choice.setMaxWidth(Double.MAX_VALUE);
      text.getChildren().add(Widgets.styled(choice, "main-choice", "primary"));
    }
    text.setAlignment(Pos.CENTER_LEFT);
    text.setMinWidth(TEXT_WIDTH);
    text.setMaxWidth(TEXT_WIDTH);
    var picture = new DiagramView(language, InstantSource.system(), () -> true);
    picture.show(Diagram.example(ExampleSpec.of(Optional.empty()), Message.of("talk.row.first")));
    var both = new HBox(32, text, Widgets.growWidth(picture));
    both.setMaxSize(WIDTH, PICTURE_HEIGHT);
    return Widgets.growHeight(both);
  }

  private static Node row(List<StartOption> options, Function<StartOption, Node> card) {
    return new EqualColumns(GAP, options.stream().map(card).toArray(Node[]::new));
  }

  private Node card(StartOption option, boolean explained) {
    Button button = button(option);
    button.setMaxWidth(Double.MAX_VALUE);
    var links = new FlowPane(20, 0, option.links().toArray(Node[]::new));
    VBox card =
        Widgets.styled(
            new VBox(4, text(option, explained), links, Widgets.spacer(), button),
            "card",
            "welcome-card");
    card.setMinWidth(0);
    return card;
  }

  private Node strip(StartOption option, boolean explained) {
    VBox text = text(option, explained);
    text.getChildren().addAll(option.links());
    return Widgets.styled(
        Widgets.row(12, Widgets.growWidth(text), button(option)), "card", "welcome-card");
  }

  private VBox text(StartOption option, boolean explained) {
    var text =
        new VBox(
            4,
            Widgets.row(
                8,
                option.icon().of(22),
                Widgets.wrappingLabel(language.bind(option.title()), "card-title")));
    text.setAlignment(Pos.CENTER_LEFT);
    if (explained) {
      text.getChildren().add(Widgets.wrappingLabel(language.bind(option.text()), "card-text"));
    }
    return text;
  }

  private Button button(StartOption option) {
    return Widgets.button(language.bind(option.button()), option.enter(), "#enter-" + option.id());
  }

  private static void makeDefault(Button button) {
    button.setDefaultButton(true);
    // Wait for the scene; if requested earlier, the focus would go to the top bar.
    button
        .sceneProperty()
        .addListener(
            (_, before, scene) -> {
              if (before == null && scene != null) {
                button.requestFocus();
              }
            });
  }
}
