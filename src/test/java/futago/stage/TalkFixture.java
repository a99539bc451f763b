package futago.stage;

import futago.command.Secret;
import futago.engine.Step;
import futago.operation.build.Plans;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/// Plan inputs for the talk's cluster, on CentOS 6 or another platform.
public final class TalkFixture {
  private TalkFixture() {}

  /// Returns the plan input for the talk's spec on CentOS 6 with extra fields appended, such as `,
  /// "selinux": "unchanged"`.
  public static PlanInput input(String fields) {
    return input(
        PlatformName.EL6_HEARTBEAT, talk -> talk.substring(0, talk.length() - 1) + fields + "}");
  }

  /// Returns the plan input for the talk's unmodified spec on CentOS 6.
  public static PlanInput input() {
    return input("");
  }

  /// Returns the plan input for the talk's spec, with `change` applied to its JSON before parsing.
  static PlanInput input(PlatformName platform, UnaryOperator<String> change) {
    try {
      String talk = Files.readString(Path.of("src/test/resources/spec/talk.json")).strip();
      ClusterSpec spec = SpecReader.parse(change.apply(talk));
      return input(spec, platform);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InvalidSpecException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the plan input for any spec.
  public static PlanInput input(ClusterSpec spec, PlatformName platform) {
    return new PlanInput(
        spec,
        spec.firstNode(),
        Platforms.planned(platform, spec),
        PlanInput.Secrets.fresh(Secret.of("canary-password")));
  }

  /// Returns the installation step with the given id.
  public static Step step(PlanInput input, String id) {
    return Plans.installation(input).steps().stream()
        .filter(step -> step.id().value().equals(id))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no step " + id));
  }
}
