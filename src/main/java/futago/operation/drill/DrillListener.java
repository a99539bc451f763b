package futago.operation.drill;

/// Receives the events of a running drill. It must return quickly, because the client's writer
/// thread calls it for every row.
@FunctionalInterface
public interface DrillListener {
  void onEvent(DrillEvent event);
}
