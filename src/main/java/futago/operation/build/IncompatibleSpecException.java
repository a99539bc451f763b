package futago.operation.build;

import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;

/// Thrown if the spec is incompatible with the platform of the hosts.
public final class IncompatibleSpecException extends Exception {
  private final PlatformName platform;
  private final InvalidSpecException problems;

  IncompatibleSpecException(PlatformName platform, InvalidSpecException problems) {
    super(problems);
    this.platform = platform;
    this.problems = problems;
  }

  public PlatformName platform() {
    return platform;
  }

  /// Returns the validation problems of all incompatible fields.
  public InvalidSpecException problems() {
    return problems;
  }
}
