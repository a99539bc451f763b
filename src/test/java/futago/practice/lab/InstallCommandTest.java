package futago.practice.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class InstallCommandTest {
  @Test
  void listsOnlyThePackagesOfMissingPrograms() {
    Set<String> missing = Set.of("qemu-img", "slirp4netns", "ipmi_sim");
    assertThat(Prerequisites.installCommand(true, program -> !missing.contains(program)))
        .contains("sudo apt-get install openipmi qemu-utils slirp4netns");
    assertThat(Prerequisites.installCommand(false, program -> !missing.contains(program)))
        .contains("sudo apt-get install openipmi qemu-utils");
  }

  @Test
  void fenceDevicesAreOptional() {
    assertThat(Prerequisites.installCommand(true, program -> !program.equals("ipmi_sim")))
        .isEmpty();
  }
}
