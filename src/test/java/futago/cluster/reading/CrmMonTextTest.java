package futago.cluster.reading;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterResource;
import futago.cluster.model.ClusterResource.Clone;
import futago.cluster.model.ClusterResource.Group;
import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.PacemakerView;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Compares every captured Pacemaker 1.0 screen with `screens.expected`, which was derived
/// independently of the parser.
class CrmMonTextTest {
  private static final String HEALTHY = Captures10.text("s1-both-online");
  private static final String HEAD = HEALTHY.substring(0, HEALTHY.indexOf("Online:"));

  @Test
  void everyScreenSaysWhatItSays() throws Exception {
    var read = new ArrayList<String>();
    for (String file : Captures10.WHOLE) {
      read.add(file + " | " + brief(Captures10.view(Captures10.text(file))));
    }
    for (String sequence : Captures10.SEQUENCES) {
      for (Captures10.Screen screen : Captures10.sequence(sequence)) {
        Optional<PacemakerView> view =
            screen.status() == 0
                ? Optional.of(Captures10.view(screen.text()))
                : CrmMonText.parse("alice", screen.text(), ConfiguredResources.NONE);
        read.add(
            sequence
                + " "
                + screen.time()
                + " | "
                + view.map(CrmMonTextTest::brief).orElse("no cluster"));
      }
    }
    for (Map.Entry<String, String> screen : others().entrySet()) {
      read.add(screen.getKey() + " | " + brief(Captures10.view(screen.getValue())));
    }

    assertThat(read)
        .containsExactlyElementsOf(
            Files.readAllLines(Captures10.DIRECTORY.resolve("screens.expected")));
  }

  /// Returns the screens embedded in transcripts. Some were captured without the header and node
  /// list.
  private static Map<String, String> others() {
    var screens = new LinkedHashMap<String, String>();
    // The slide wraps this line.
    screens.put(
        "last-slide",
        Captures10.text("last-slide").replace("partition with\nquorum", "partition with quorum"));
    screens.put(
        "slides-config-run",
        Captures10.part("slides-config-run", "====", "--- crm configure show").stripTrailing());
    screens.put(
        "slides-config-run after a migrate with force",
        HEAD
            + "Online: [ alice bob ]\n\n"
            + Captures10.part("slides-config-run", "This message can be disabled", "location cli")
                .replaceFirst("(?s).*?(?=Full list)", ""));
    String first = Captures10.part("00-empty", "====", "\n\n\n====");
    screens.put("00-empty", first);
    screens.put(
        "00-empty again",
        Captures10.part("00-empty", "====", "<cib").substring(first.length()).strip());
    screens.put("s12-monitor-onfail-block", HEAD + Captures10.text("s12-monitor-onfail-block"));
    screens.put(
        "t-replace-stopped",
        HEAD + Captures10.text("t-replace-stopped").replaceFirst("(?s).*?rc=0\n", ""));
    String tools = Captures10.text("t-tools");
    screens.put(
        "t-tools", tools.substring(tools.lastIndexOf("====\nLast"), tools.indexOf("<nodes>")));
    return screens;
  }

  @Test
  void heartbeatDoesNotRun() throws Exception {
    String said = Captures10.part("t-stopped-node", "\nConnection to cluster", "\nrc=10");
    assertThat(CrmMonText.parse("alice", said, ConfiguredResources.NONE)).isEmpty();
  }

  private static String brief(PacemakerView view) {
    return "DC %s, %s | %s | %s | %s"
        .formatted(
            view.dc()
                .map(dc -> dc + (view.quorum() ? " with quorum" : " WITHOUT quorum"))
                .orElse("-"),
            view.version().orElse("-"),
            view.nodes().stream()
                .map(node -> node.name() + " " + node.condition().name())
                .collect(Collectors.joining(", ")),
            briefly(view.resources()),
            view.failedActions().stream()
                .map(failed ->
                    "%s %s %s %d %s"
                        .formatted(
                            failed.resource(),
                            failed.operation(),
                            failed.node(),
                            failed.exitCode(),
                            failed.exitStatus()))
                .collect(Collectors.joining(", ")));
  }

  private static String brief(ClusterResource resource) {
    return switch (resource) {
      case Group group -> group.id() + ": " + briefly(group.members());
      case Clone clone -> clone.id() + ": " + briefly(clone.instances());
      case Primitive single ->
          (single.id()
                  + " "
                  + single.role()
                  + " "
                  + String.join(" ", single.nodes())
                  + (single.managed() ? "" : " unmanaged")
                  + (single.failed() ? " failed" : "")
                  + (single.blocked() ? " blocked" : ""))
              .strip()
              .replace("  ", " ");
    };
  }

  private static String briefly(List<? extends ClusterResource> resources) {
    return resources.stream().map(CrmMonTextTest::brief).collect(Collectors.joining(", "));
  }
}
