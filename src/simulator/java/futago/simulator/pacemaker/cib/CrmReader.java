package futago.simulator.pacemaker.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses crm shell syntax and merges it into an XML configuration. Supports only the statements
/// that Futago writes, each of the form `KIND ID …`.
public final class CrmReader {
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')+");
  private static final Set<String> PARTS = Set.of("params", "meta", "op");

  /// The order in which the shell writes resources, regardless of their order in the file.
  private static final List<String> ORDER = List.of("primitive", "group", "master", "clone");

  private final boolean old;
  private Element all;

  private CrmReader(boolean old, Element configuration) {
    this.old = old;
    this.all = configuration;
  }

  /// Merges statements into a configuration, replacing objects that have the same ID.
  ///
  /// @param old whether to act as the shell of Pacemaker 1.0
  /// @throws IllegalArgumentException with the shell's error message, if a line is invalid
  public static Element update(boolean old, Element configuration, String text) {
    var reader = new CrmReader(old, configuration);
    text.replaceAll("(?m)^\\s*#.*", "")
        .replaceAll("\\\\\\s*\n", " ")
        .lines()
        .filter(line -> !line.isBlank())
        .forEach(reader::read);
    return reader.all;
  }

  private void read(String line) {
    List<String> words =
        WORD.matcher(line)
            .results()
            .map(MatchResult::group)
            .map(word -> word.replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"))
            .toList();
    boolean sets = Set.of("property", "rsc_defaults").contains(words.getFirst());
    if (words.size() < (sets ? 2 : 3)) {
      throw new IllegalArgumentException("syntax: " + line.strip());
    }
    String id = words.get(1);
    switch (words.getFirst()) {
      case "property" ->
          set("crm_config", "cluster_property_set id=cib-bootstrap-options", pairs(words, 1));
      case "rsc_defaults" -> set("rsc_defaults", "meta_attributes id=rsc-options", pairs(words, 1));
      case "primitive" -> put(primitive(id, words.get(2)), words, 2);
      case "group" -> put(Element.of("group id={}", id), words, end(words, 2));
      case "ms" -> put(Element.of("master id={}", id), words, 3);
      case "clone" -> put(Element.of("clone id={}", id), words, 3);
      case "colocation", "order", "location" -> constrain(line, words);
      default -> throw new IllegalArgumentException("syntax: " + line.strip());
    }
  }

  private static Element primitive(String id, String agent) {
    String[] parts = agent.split(":", -1);
    return Element.of(
        "primitive id={} class={} provider={} type={}",
        id,
        parts[0],
        parts.length == 3 ? Optional.of(parts[1]) : Optional.empty(),
        parts[parts.length - 1]);
  }

  /// Adds or replaces a resource. The statement lists its members first, then its attributes.
  private void put(Element named, List<String> words, int from) {
    boolean primitive = named.name().equals("primitive");
    Element resource = withParts(named, words, primitive ? from + 1 : from);
    Element there = all.first("resources").orElseThrow();
    List<String> inside = primitive ? List.of() : words.subList(2, from);
    for (String member : inside) {
      resource =
          resource.plus(
              there
                  .find(member)
                  .orElseThrow(
                      () -> new IllegalArgumentException("object " + member + " does not exist")));
    }
    Element whole = resource;
    Element others = there.without(each -> inside.contains(each.id()));
    Element now =
        others.find(whole.id()).isPresent()
            ? others.changeDeep(each -> each.id().equals(whole.id()), _ -> whole)
            : others.plus(whole);
    List<Element> sorted =
        now.children().stream()
            .sorted(Comparator.comparingInt(each -> ORDER.indexOf(each.name())))
            .toList();
    all = all.change(Element.of("resources"), _ -> alphabetical(now.with(sorted)));
  }

  /// Adds the parameters, meta attributes and operations from the rest of a statement.
  private Element withParts(Element named, List<String> words, int from) {
    Element element = named;
    var operations = new ArrayList<Element>();
    for (int at = from; at < words.size(); at = end(words, at + 1)) {
      switch (words.get(at)) {
        case "params" -> element = element.plus(part("instance", named, pairs(words, at + 1)));
        case "meta" -> element = element.plus(part("meta", named, pairs(words, at + 1)));
        default -> operations.add(operation(named.id(), words.get(at + 1), pairs(words, at + 2)));
      }
    }
    return operations.isEmpty() ? element : element.plus(Element.of("operations").with(operations));
  }

  private static Element part(String kind, Element element, Map<String, String> pairs) {
    String tag = kind + "_attributes";
    return withPairs(Element.of(tag + " id={}", element.id() + "-" + tag), pairs);
  }

  /// Builds an operation. A misspelled `on_fail` is kept but has no effect.
  private Element operation(String resource, String name, Map<String, String> pairs) {
    String interval = pairs.getOrDefault("interval", old ? "0" : "0s");
    Element operation =
        Element.of(
            "op id={} name={} interval={}", resource + "-" + name + "-" + interval, name, interval);
    return operation.merged(new Element("op", pairs, List.of()));
  }

  private void constrain(String line, List<String> words) {
    if (words.size() != 5) {
      throw new IllegalArgumentException("syntax: " + line.strip());
    }
    String score = Scores.text(Scores.parse(words.get(2).replaceAll(":$", "")));
    String[] one = words.get(3).split(":");
    String[] other = words.get(4).split(":");
    Element constraint =
        switch (words.getFirst()) {
          case "colocation" ->
              Element.of(
                  "rsc_colocation id={} score={} rsc={} with-rsc={} with-rsc-role={}",
                  words.get(1),
                  score,
                  one[0],
                  other[0],
                  behind(other));
          case "order" ->
              Element.of(
                  "rsc_order id={} score={} kind={} first={} first-action={} then={}"
                      + " then-action={}",
                  words.get(1),
                  old ? Optional.of(score) : Optional.empty(),
                  old ? Optional.empty() : Optional.of("Mandatory"),
                  one[0],
                  behind(one),
                  other[0],
                  behind(other));
          default ->
              Element.of(
                  "rsc_location id={} rsc={} score={} node={}",
                  words.get(1),
                  words.get(2),
                  Scores.text(Scores.parse(one[0])),
                  words.get(4));
        };
    all =
        all.change(
            Element.of("constraints"),
            section -> section.change(constraint, _ -> alphabetical(constraint)));
  }

  private static Optional<String> behind(String[] parts) {
    return parts.length > 1 ? Optional.of(parts[1]) : Optional.empty();
  }

  /// Merges name-value pairs into a set. New pairs come first, as the shell prints them; pairs that
  /// the cluster set are kept.
  private void set(String section, String form, Map<String, String> pairs) {
    Element set = withPairs(Element.of(form), pairs);
    all =
        all.change(
            Element.of(section),
            there -> there.change(set, before -> set.merged(before).merged(set)));
  }

  private static Element withPairs(Element set, Map<String, String> pairs) {
    Stream<Element> each =
        pairs.entrySet().stream()
            .map(pair ->
                Element.of(
                    "nvpair id={} name={} value={}",
                    set.id() + "-" + pair.getKey(),
                    pair.getKey(),
                    pair.getValue()));
    return set.with(each.toList());
  }

  private static int end(List<String> words, int from) {
    int at = from;
    while (at < words.size() && !PARTS.contains(words.get(at))) {
      at++;
    }
    return at;
  }

  /// Parses the `name=value` words up to the next keyword. A word without `=` becomes a name
  /// without a value, which is how the shell reads a trailing comment.
  private static Map<String, String> pairs(List<String> words, int from) {
    var pairs = new LinkedHashMap<String, String>();
    for (String word : words.subList(from, end(words, from))) {
      String[] pair = word.split("=", 2);
      pairs.put(pair[0], pair.length == 2 ? pair[1] : "");
    }
    return pairs;
  }

  /// The old shell writes attributes in alphabetical order.
  private Element alphabetical(Element element) {
    return old
        ? element.changeDeep(
            _ -> true,
            each -> new Element(each.name(), new TreeMap<>(each.attributes()), each.children()))
        : element;
  }
}
