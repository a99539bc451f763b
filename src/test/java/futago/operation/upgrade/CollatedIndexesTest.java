package futago.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.StorageMessages;
import futago.platform.program.NodeResult;
import futago.text.Message;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CollatedIndexesTest {
  @Test
  void withoutSuchIndexesOnlyTheSwitchoverIsAnnounced() {
    CollatedIndexes indexes = of("free -5");

    assertThat(indexes.announcement("bob"))
        .containsExactly(Message.of("release.expect.switchover", "bob"));
    assertThat(indexes.lackOfSpace()).isEmpty();
    assertThat(indexes.invalid()).isEmpty();
  }

  @Test
  void theAnnouncementNamesWhatIsRebuiltAndWhatIsNot() {
    CollatedIndexes indexes =
        of(
            "free 4048",
            "closed archive",
            "index collated shop 2 1500 1000",
            "index collated crm 3 548 500",
            "index partitioned shop public.orders");

    assertThat(indexes.announcement("bob"))
        .containsExactly(
            Message.of(
                "release.expect.reindex", "bob", 5L, StorageMessages.size(2048), "shop, crm"),
            Message.of("release.note.partitioned", "shop.public.orders"),
            Message.of("release.note.closed", "archive"));
    assertThat(indexes.lackOfSpace()).isEmpty();
  }

  @Test
  void theWalAndTheLargestIndexMustFit() {
    assertThat(of("free 3499", "index collated shop 2 1500 1000").lackOfSpace()).isPresent();
  }

  private static CollatedIndexes of(String... lines) {
    return new CollatedIndexes(
        NodeResult.parse(
            Stream.of(lines)
                .map(line -> "result: " + line.replace(' ', '\t'))
                .collect(Collectors.joining("\n"))));
  }
}
