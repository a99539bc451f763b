package futago.manual;

import futago.command.Template;
import futago.text.Message;
import futago.text.Texts;
import java.util.Base64;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.renderer.html.HtmlRenderer;

/// Turns the pages of the manual into HTML that needs no other file. A section has the same ID in
/// every language, because a translation has the headings of its original.
public final class ManualHtml {
  private static final String CONTENTS = "docs/README.md";
  private static final String EMERGENCY = "docs/emergency.md";

  /// By the path of the English page.
  private final Map<String, ManualPage> pages = new LinkedHashMap<>();

  /// By the path of a page or of its translation.
  private final Map<String, List<String>> anchors = new HashMap<>();

  private final IdentityHashMap<Node, String> ids = new IdentityHashMap<>();

  private ManualHtml(List<String> paths, Locale language) {
    for (String path : paths) {
      ManualPage page = ManualPage.read(path, language);
      pages.put(path, page);
      anchors.put(page.path(), page.anchors());
      anchors.computeIfAbsent(path, _ -> ManualPage.read(path, Locale.ENGLISH).anchors());
      List<Heading> headings = page.all(Heading.class);
      for (int i = 0; i < headings.size(); i++) {
        ids.put(headings.get(i), idOf(path, i == 0 ? "" : anchors.get(path).get(i)));
      }
    }
  }

  /// Returns the whole manual as a document, with its pages in the order of the contents.
  public static String document(Locale language) {
    ManualPage contents = ManualPage.read(CONTENTS, Locale.ENGLISH);
    List<String> paths =
        contents.all(Link.class).stream()
            .map(link -> ManualPage.englishPathOf(contents.resolve(link.getDestination())))
            .filter(path -> !path.equals(CONTENTS) && ManualPage.exists(path))
            .distinct()
            .collect(Collectors.toList());
    paths.addFirst(CONTENTS);
    Texts texts = Texts.in(language);
    return Template.render(
        "manual/manual.html",
        Map.of(
            "language", language.getLanguage(),
            "title", texts.format(Message.of("manual.title")),
            "search", texts.format(Message.of("manual.search")),
            "nothing", texts.format(Message.of("manual.nothing-found")),
            "emergency", texts.format(Message.of("manual.emergency")),
            "style", Template.render("manual/manual.css", Map.of()),
            "script", Template.render("manual/search.js", Map.of()),
            "pages", new ManualHtml(paths, language).articles()));
  }

  /// Returns the emergency page as an element, for printing.
  public static String emergencyPage(Locale language) {
    return new ManualHtml(List.of(EMERGENCY), language).articles();
  }

  /// @param anchor the anchor in the English page; empty for the page itself
  static String idOf(String englishPath, String anchor) {
    String page =
        switch (englishPath) {
          case CONTENTS -> "contents";
          case "README.md" -> "overview";
          default -> englishPath.replaceAll("^docs/|\\.md$", "");
        };
    return anchor.isEmpty() ? page : page + "--" + anchor;
  }

  private String articles() {
    HtmlRenderer renderer =
        HtmlRenderer.builder()
            .extensions(ManualPage.EXTENSIONS)
            .attributeProviderFactory(_ ->
                (node, _, attributes) -> {
                  if (ids.containsKey(node)) {
                    attributes.put("id", ids.get(node));
                  }
                })
            .build();
    var html = new StringBuilder();
    for (ManualPage page : pages.values()) {
      page.all(Link.class).forEach(link -> redirect(link, page));
      page.all(Image.class).forEach(image -> embed(image, page));
      html.append("<article lang=\"%s\">\n".formatted(page.language()))
          .append(renderer.render(page.document()))
          .append("</article>\n");
    }
    return html.toString();
  }

  /// A link to a file that is not part of this text becomes plain text.
  private void redirect(Link link, ManualPage from) {
    if (link.getDestination().matches("(https?|mailto):.*")) {
      return;
    }
    idBehind(link.getDestination(), from)
        .ifPresentOrElse(id -> link.setDestination("#" + id), () -> unwrap(link));
  }

  /// A page without a translation links to English pages. A link between the two languages of one
  /// page leads nowhere.
  private Optional<String> idBehind(String link, ManualPage from) {
    String path = from.resolve(link);
    String englishPath = ManualPage.englishPathOf(path);
    String anchor = link.replaceFirst("^[^#]*#?", "");
    ManualPage target = pages.get(englishPath);
    if (target == null || (target.equals(from) && !path.equals(from.path()))) {
      return Optional.empty();
    }
    int heading = anchor.isEmpty() ? 0 : anchors.get(path).indexOf(anchor);
    return Optional.of(ids.get(target.all(Heading.class).get(heading)));
  }

  private static void unwrap(Link link) {
    while (link.getFirstChild() != null) {
      link.insertBefore(link.getFirstChild());
    }
    link.unlink();
  }

  private static void embed(Image image, ManualPage page) {
    String path = page.resolve(image.getDestination());
    image.setDestination(
        "data:image/%s;base64,%s"
            .formatted(
                path.substring(path.lastIndexOf('.') + 1),
                Base64.getEncoder().encodeToString(ManualPage.bytes(path))));
  }
}
