package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BuildInputsTest {
  @Test
  void snapshotsDependOnTheCodeThatBuildsClustersAndOnNoTest() throws Exception {
    assertThat(BuildInputs.files().stream().map(file -> file.getFileName().toString()))
        .contains(
            "LabFixture.class",
            "RecommendedCluster.class",
            "FaultLab.class",
            "LabNas.class",
            "prepare-node.sh",
            "ubuntu-parts.sh",
            "application.sql",
            "without-pagila.sql")
        .doesNotContain("FaultTrial.class", "faults.sh")
        .noneMatch(name -> name.endsWith("Test.class"));
  }
}
