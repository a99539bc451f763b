package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Generates specs with the most unusual values that `cluster.json` accepts.
final class StrangeSpecs {
  private static final JsonMapper MAPPER = new JsonMapper();

  private static final List<String> STRANGE =
      Stream.concat(
              Stream.of(
                  ("a-b a--b - -rf --help a.b a..b a_b _ _a 0x1f 1e9 a:b x=y `x` a;b a'b {a} #a a#b"
                       + " EOF null true on yes none inf infinity role Started Promoted master rule"
                       + " node params op meta property default lo0 eth0.100 volume peer"
                       + " become-primary-on 双子 é")
                      .split(" ")),
              Stream.of(
                  "$(touch MARKER)", "a\"b", "a b", "A".repeat(15), "a".repeat(32), "a".repeat(63)))
          .toList();

  private StrangeSpecs() {}

  static ObjectNode talk() throws Exception {
    var json =
        (ObjectNode)
            MAPPER.readTree(Files.readString(Path.of("src/test/resources/spec/talk.json")));
    json.put("platform", PlatformName.DEBIAN_COROSYNC.id());
    ((ObjectNode) json.get("postgresql")).put("version", "15");
    return json;
  }

  private static void put(ObjectNode json, String leaf, String value) {
    var pointer = JsonPointer.compile(leaf);
    ((ObjectNode) json.at(pointer.head())).put(pointer.last().getMatchingProperty(), value);
  }

  /// Returns enough specs to use every unusual value in every field that accepts it.
  static List<ClusterSpec> all() throws Exception {
    var allowed = new LinkedHashMap<String, List<String>>();
    for (String leaf :
        List.of(
            "/name",
            "/nodes/0/name",
            "/nodes/0/interface",
            "/drbd/resource",
            "/drbd/mount",
            "/drbd/disk/device")) {
      String before = leaf.endsWith("mount") ? "/" : leaf.endsWith("device") ? "/dev/" : "";
      var values = new ArrayList<String>();
      for (String value : STRANGE) {
        ObjectNode json = talk();
        put(json, leaf, before + value);
        if (parse(json) != null) {
          values.add(before + value);
        }
      }
      assertThat(values).as(leaf).isNotEmpty();
      allowed.put(leaf, values);
    }
    int most = allowed.values().stream().mapToInt(List::size).max().orElseThrow();
    var specs = new ArrayList<ClusterSpec>();
    for (int i = 0; i < most; i++) {
      ObjectNode json = talk();
      for (Map.Entry<String, List<String>> leaf : allowed.entrySet()) {
        put(json, leaf.getKey(), leaf.getValue().get(i % leaf.getValue().size()));
      }
      ClusterSpec spec = parse(json);
      assertThat(spec).as(json.toString()).isNotNull();
      specs.add(spec);
    }
    int values = allowed.values().stream().mapToInt(List::size).sum();
    System.out.printf("%d strange values that are allowed, in %d specs%n", values, most);
    return specs;
  }

  static ClusterSpec parse(ObjectNode json) {
    try {
      return SpecReader.parse(json.toString());
    } catch (InvalidSpecException refused) {
      return null;
    }
  }
}
