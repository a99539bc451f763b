package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks that the JSON schema and the parser agree on fields, enum values and ranges.
class SpecSchemaTest {
  private static final JsonMapper MAPPER = new JsonMapper();
  private static final JsonNode ROOT = MAPPER.readTree(SpecSchema.text());
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(SpecSchema.text());
  private static final String UNKNOWN = "zzzzzzzzzzzzzzzz";

  /// A path in a document and its subschema.
  record Place(List<String> names, JsonNode schema) {
    Place member(String name, JsonNode of) {
      return new Place(Stream.concat(names.stream(), Stream.of(name)).toList(), resolved(of));
    }

    String path() {
      return String.join(".", names).replace(".0", "[0]");
    }

    /// Returns the parser's errors for this path, given a document that contains only this value.
    List<Message> obstaclesTo(String value) {
      String json = value;
      for (String name : names.reversed()) {
        json = name.equals("0") ? "[" + json + "]" : "{\"%s\": %s}".formatted(name, json);
      }
      String document = json;
      return catchThrowableOfType(InvalidSpecException.class, () -> SpecReader.parse(document))
          .problems()
          .stream()
          .filter(problem -> problem.path().equals(path()))
          .map(Problem::message)
          .toList();
    }

    @Override
    public String toString() {
      return "/" + path();
    }
  }

  private static JsonNode resolved(JsonNode schema) {
    if (schema.has("anyOf")) {
      return schema.get("anyOf").get(0);
    }
    return schema.has("$ref") ? ROOT.at(schema.get("$ref").asString().substring(1)) : schema;
  }

  private static Stream<Place> below(Place place) {
    Stream<Place> members =
        place
            .schema()
            .path("properties")
            .propertyStream()
            .map(each -> place.member(each.getKey(), each.getValue()));
    Stream<Place> items =
        Stream.ofNullable(place.schema().get("items")).map(item -> place.member("0", item));
    return Stream.concat(
        Stream.of(place), Stream.concat(members, items).flatMap(SpecSchemaTest::below));
  }

  private static Stream<Place> with(String keyword) {
    return below(new Place(List.of(), ROOT)).filter(place -> place.schema().has(keyword));
  }

  static Stream<Place> objects() {
    return with("properties");
  }

  /// Skips `kind`, which the parser reads only if the alert has a `webhook`.
  static Stream<Place> choices() {
    return with("enum").filter(place -> !place.path().equals("alerts[0].kind"));
  }

  /// Skips `sizeMiB`, which is read only with an `image`, and `prefix`, whose maximum applies only
  /// to IPv6.
  static Stream<Place> numbers() {
    return with("maximum").filter(place -> !place.path().matches(".*(sizeMiB|prefix)"));
  }

  private static List<String> listedIn(List<Message> obstacles) {
    return List.of(obstacles.getFirst().arguments().getLast().toString().split(", "));
  }

  @ParameterizedTest
  @MethodSource("objects")
  void hasTheFieldsOfTheParser(Place object) {
    List<Message> obstacles = object.member(UNKNOWN, ROOT).obstaclesTo("1");

    assertThat(object.schema().get("properties").propertyNames())
        .containsExactlyInAnyOrderElementsOf(listedIn(obstacles));
  }

  @ParameterizedTest
  @MethodSource("choices")
  void hasTheWordsOfTheParser(Place choice) {
    List<Message> obstacles = choice.obstaclesTo("\"" + UNKNOWN + "\"");

    assertThat(choice.schema().get("enum").valueStream().map(JsonNode::asString))
        .containsExactlyInAnyOrderElementsOf(listedIn(obstacles));
  }

  @Test
  void hasEveryKindOfWebhook() {
    assertThat(ROOT.at("/$defs/alert/properties/kind/enum").valueStream().map(JsonNode::asString))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(AlertChannel.Kind.values())
                .filter(kind -> kind.field().equals("webhook"))
                .map(AlertChannel.Kind::id)
                .toList());
  }

  @ParameterizedTest
  @MethodSource("numbers")
  void hasTheRangesOfTheParser(Place number) {
    long minimum = number.schema().get("minimum").asLong();
    long maximum = number.schema().get("maximum").asLong();

    assertThat(number.obstaclesTo(Long.toString(minimum))).isEmpty();
    assertThat(number.obstaclesTo(Long.toString(maximum))).isEmpty();
    assertThat(number.obstaclesTo(Long.toString(minimum - 1))).isNotEmpty();
    assertThat(number.obstaclesTo(Long.toString(maximum + 1))).isNotEmpty();
  }

  static Stream<Path> validFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/spec"))) {
      return files
          .filter(file -> !file.getFileName().toString().startsWith("bad-"))
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("validFiles")
  void acceptsWhatTheParserAccepts(Path file) throws Exception {
    String text =
        Files.readString(file).replaceFirst("\\{", "{\"\\$schema\": \"cluster.schema.json\",");

    String written = SpecWriter.write(SpecReader.parse(text));

    assertThat(SCHEMA.validate(text, InputFormat.JSON)).isEmpty();
    assertThat(SCHEMA.validate(written, InputFormat.JSON)).isEmpty();
    assertThat(SCHEMA.validate(written.replace("\"interface\"", "\"nic\""), InputFormat.JSON))
        .isNotEmpty();
  }
}
