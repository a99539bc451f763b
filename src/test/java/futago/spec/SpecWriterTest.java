package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class SpecWriterTest {
  private static final JsonMapper MAPPER = new JsonMapper();

  @Test
  void writesTheTalksClusterAsTheDesignShowsIt() throws Exception {
    String design = Files.readString(Path.of("src/test/resources/spec/talk.json"));
    var expected = (ObjectNode) MAPPER.readTree(design);
    // The writer omits `sudo` when it has the default value, false.
    ((ObjectNode) expected.at("/nodes/0/ssh")).remove("sudo");
    expected.withObject("/postgresql").putArray("clients").add("192.168.137.0/24");

    String written = SpecWriter.write(ExampleSpec.of(Optional.empty()));

    assertThat(MAPPER.readTree(written)).isEqualTo(expected);
    assertThat(written)
        .startsWith("{\n  \"name\": \"pgha\",\n  \"nodes\": [\n    {\n")
        .endsWith("}\n");
  }

  @ParameterizedTest
  @EnumSource
  void givesAnExampleOfEveryPlatform(PlatformName platform) throws Exception {
    ClusterSpec example = ExampleSpec.of(Optional.of(platform));

    assertThat(SpecReader.parse(SpecWriter.write(example))).isEqualTo(example);
    assertThat(example.platform()).contains(platform);
  }

  @Test
  void writesTheClientNetworksAsAList() throws Exception {
    String one = SpecWriter.write(ExampleSpec.of(Optional.empty()));
    assertThat(one).containsPattern("\"clients\": \\[\\s+\"192.168.137.0/24\"\\s+]");
    one = one.replaceFirst("\\[\\s+(\"192.168.137.0/24\")\\s+]", "$1");

    ClusterSpec spec =
        SpecReader.parse(one.replace("137.0/24\"", "137.0/24, 10.8.0.0/16、192.168.137.0/24\""));

    assertThat(spec.postgresql().clients()).containsExactly("192.168.137.0/24", "10.8.0.0/16");
    assertThat(SpecWriter.write(spec)).containsPattern("\"clients\": \\[\\s+\"192.168.137.0/24\",");
    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unlike-the-talk", "ipv6"})
  void readsBackWhatItWrites(String name) throws Exception {
    ClusterSpec spec = SpecReader.read(Path.of("src/test/resources/spec/" + name + ".json"));

    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
  }

  @Test
  void writesWhatIsReadBackAsTheSame() throws Exception {
    String text = Files.readString(Path.of("src/test/resources/spec/unlike-the-talk.json"));
    ClusterSpec spec = SpecReader.parse(text);

    assertThat(MAPPER.readTree(SpecWriter.write(spec))).isEqualTo(MAPPER.readTree(text));
  }
}
