package futago.app;

/// Prevents a deadlock of virtual threads on a computer with few cores.
///
/// A virtual thread that waits while it loads or initializes a class keeps its carrier thread. By
/// default, there is one carrier for each core. If all of them wait for a virtual thread that has
/// none, the program hangs forever.
final class CarrierThreads {
  private static final String PROPERTY = "jdk.virtualThreadScheduler.parallelism";

  /// Far more than the threads that load classes at the same time. They are created on demand.
  private static final int CARRIERS = 64;

  private CarrierThreads() {}

  /// Must be called before the first virtual thread is created.
  static void provideEnough() {
    System.getProperties().putIfAbsent(PROPERTY, Integer.toString(CARRIERS));
  }
}
