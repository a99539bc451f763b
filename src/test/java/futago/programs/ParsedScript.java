package futago.programs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The simple commands of a shell script, as `shfmt` parses it. A command is a list of words
/// without their quotes. A positional parameter appears as `$1`, `$@` or `$@:3`, and any other
/// expansion as [#UNKNOWN].
///
/// @param commands all commands, including those in functions and command substitutions
/// @param functions the commands of each function
record ParsedScript(List<List<String>> commands, Map<String, List<List<String>>> functions) {
  static final String UNKNOWN = "$unknown";

  private static final Map<String, ParsedScript> PARSED = new ConcurrentHashMap<>();

  static ParsedScript of(String text) {
    return PARSED.computeIfAbsent(text, ParsedScript::parse);
  }

  private static ParsedScript parse(String text) {
    var script = new ParsedScript(new ArrayList<>(), new HashMap<>());
    script.collect(syntaxTree(withoutUnparsableBrackets(text)), script.commands);
    return script;
  }

  /// shfmt takes a key such as `[a:b]` for arithmetic, and a glob in an array for an index.
  private static String withoutUnparsableBrackets(String text) {
    return text.replaceAll("(?<=\\w)\\[([a-z-]+:[\\w$:-]+)]", "[\"$1\"]")
        .replaceAll("(=\\([^)\\n]*?)\\[[\\w-]+](?=[* )])", "$1_");
  }

  private static JsonNode syntaxTree(String text) {
    try {
      Process shfmt =
          new ProcessBuilder("shfmt", "--to-json", "-ln=bash").redirectErrorStream(true).start();
      try (var input = shfmt.getOutputStream()) {
        input.write(text.getBytes(StandardCharsets.UTF_8));
      }
      String output = shfmt.inputReader(StandardCharsets.UTF_8).readAllAsString();
      if (!output.startsWith("{")) {
        throw new IllegalArgumentException(
            "shfmt: %s in %.80s".formatted(output.strip(), text.replace('\n', ' ')));
      }
      return JsonMapper.shared().readTree(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void collect(JsonNode node, List<List<String>> into) {
    String type = node.path("Type").asString("");
    if (type.equals("FuncDecl")) {
      var body = new ArrayList<List<String>>();
      collect(node.get("Body"), body);
      functions.put(node.get("Name").get("Value").asString(), body);
      into.addAll(body);
      return;
    }
    if (type.equals("CallExpr") && node.has("Args")) {
      into.add(node.get("Args").valueStream().map(word -> text(word, false)).toList());
    }
    node.forEach(child -> collect(child, into));
  }

  private static String text(JsonNode word, boolean isQuoted) {
    return word.path("Parts")
        .valueStream()
        .map(part -> partText(part, isQuoted))
        .collect(Collectors.joining());
  }

  private static String partText(JsonNode part, boolean isQuoted) {
    String value = part.path("Value").asString("");
    return switch (part.get("Type").asString()) {
      case "Lit" -> value.replaceAll(isQuoted ? "\\\\([$`\"\\\\])" : "\\\\(.)", "$1");
      case "SglQuoted" -> value;
      case "DblQuoted" -> text(part, true);
      case "ParamExp" -> parameter(part);
      default -> UNKNOWN;
    };
  }

  private static String parameter(JsonNode expansion) {
    String name = expansion.get("Param").get("Value").asString();
    if (!name.matches("[1-9@]") || expansion.has("Exp") || expansion.has("Repl")) {
      return UNKNOWN;
    }
    JsonNode offset = expansion.path("Slice").path("Offset");
    return "$" + name + (offset.isMissingNode() ? "" : ":" + text(offset, false));
  }
}
