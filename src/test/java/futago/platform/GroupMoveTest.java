package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests what the move script shows of the move command's output.
class GroupMoveTest {
  @TempDir private Path directory;

  static Stream<ClusterShell> shells() {
    return Stream.of(new PacemakerShell(ConfigurationTool.CRMSH), new CrmShell10());
  }

  @ParameterizedTest
  @MethodSource("shells")
  void theWarningAboutTheTemporaryBanIsNotShown(ClusterShell shell) throws Exception {
    StubNode.Result result =
        move(shell, "echo 'WARNING: Creating rsc_location constraint' >&2", "bob");

    assertThat(result.status()).isZero();
    assertThat(result.output() + result.error()).isEqualTo("group_pgsql runs on bob\n");
  }

  @ParameterizedTest
  @MethodSource("shells")
  void anErrorIsShown(ClusterShell shell) throws Exception {
    StubNode.Result result = move(shell, "echo 'No such object'; exit 105", "alice");

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.error()).contains("No such object");
  }

  private StubNode.Result move(ClusterShell shell, String moving, String endsOn) throws Exception {
    String tool =
        """
        case " $* " in
          *' -W '*) echo 'resource pgsql is running on: alice ' ;;
          *' --move '* | *' migrate '*) %s ;;
        esac
        """
            .formatted(moving);
    return new StubNode(directory)
        .program("crm_mon", "echo '   * pgsql (ocf): Started " + endsOn + "'")
        .program("crm", tool)
        .program("crm_resource", tool)
        .property()
        .run("dash", shell.moveAndWait("group_pgsql", List.of("pgsql"), "bob", 0));
  }
}
