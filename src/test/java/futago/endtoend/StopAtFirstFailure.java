package futago.endtoend;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/// Skips a class's remaining tests after its first failure. They depend on each other, so they
/// would also fail and would destroy the diagnostic state.
final class StopAtFirstFailure implements ExecutionCondition, TestExecutionExceptionHandler {
  private static final Set<Class<?>> FAILED = ConcurrentHashMap.newKeySet();

  static boolean hasFailed(Class<?> test) {
    return FAILED.contains(test);
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return context.getTestClass().map(FAILED::contains).orElse(false)
        ? ConditionEvaluationResult.disabled("an earlier part failed")
        : ConditionEvaluationResult.enabled("");
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable problem)
      throws Throwable {
    // A failed assumption is not a test failure.
    if (!(problem instanceof TestAbortedException)) {
      FAILED.add(context.getRequiredTestClass());
    }
    throw problem;
  }
}
