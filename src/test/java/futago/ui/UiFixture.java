package futago.ui;

import futago.engine.Plan;
import futago.operation.build.Plans;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.stage.TalkFixture;
import java.util.Optional;

/// Provides the installation plan for the cluster of the 2014 talk.
public final class UiFixture {
  private UiFixture() {}

  public static Plan plan() {
    PlatformName debian = PlatformName.DEBIAN_COROSYNC;
    return Plans.installation(TalkFixture.input(ExampleSpec.of(Optional.of(debian)), debian));
  }
}
