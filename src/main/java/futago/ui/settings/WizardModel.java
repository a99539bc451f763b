package futago.ui.settings;

import futago.log.DebugLog;
import futago.ui.theme.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// The wizard's current page, and the results of its tests. Use on the JavaFX thread only.
final class WizardModel {
  private final ConnectModel model;
  private final Function<WizardPage, CompletableFuture<TestResult>> tests;
  private final Value<WizardPage> page = new Value<>(WizardPage.HOSTS);
  private final Value<Boolean> testing = new Value<>(false);
  private final Value<Map<WizardPage, TestResult>> results = new Value<>(Map.of());

  /// Counts the tests, so that the result of an abandoned one can be recognized.
  private int attempt;

  WizardModel(ConnectModel model, Function<WizardPage, CompletableFuture<TestResult>> tests) {
    this.model = model;
    this.tests = tests;
    Stream.concat(Draft.FIELDS.stream(), FormField.FENCING_FIELDS.stream())
        .forEach(field ->
            forgetOnChange(
                model.text(field), isLogin(field) ? WizardPage.HOSTS : laterPageOf(field)));
    forgetOnChange(model.diskKind(), WizardPage.DISK);
    forgetOnChange(model.safeguards().protection, WizardPage.PROTECTION);
    forgetOnChange(model.safeguards().backups, WizardPage.BACKUPS);
    forgetOnChange(model.safeguards().alerts, WizardPage.BACKUPS);
    // The form shows only the server of a webhook's URL.
    forgetOnChange(model.spec(), WizardPage.BACKUPS);
  }

  private static boolean isLogin(FormField field) {
    return ConnectModel.loginFields(0).contains(field)
        || ConnectModel.loginFields(1).contains(field);
  }

  /// The first page tests only the logins. Its other fields are tested with the second.
  private static WizardPage laterPageOf(FormField field) {
    return Collections.max(List.of(WizardPage.of(field.path()), WizardPage.DISK));
  }

  /// A test says nothing about answers that were changed after it began.
  private void forgetOnChange(ObservableValue<?> answer, WizardPage first) {
    answer.addListener((_, _, _) -> {
      var kept = new HashMap<>(results.get());
      kept.keySet().removeIf(each -> each.compareTo(first) >= 0);
      results.set(Map.copyOf(kept));
      if (page.get().compareTo(first) >= 0) {
        abandonTest();
      }
    });
  }

  ReadOnlyObjectProperty<WizardPage> page() {
    return page;
  }

  /// Whether the current page is being tested.
  ReadOnlyObjectProperty<Boolean> testing() {
    return testing;
  }

  /// The results that still apply to the answers.
  ReadOnlyObjectProperty<Map<WizardPage, TestResult>> results() {
    return results;
  }

  Optional<TestResult> resultOf(WizardPage tested) {
    return Optional.ofNullable(results.get().get(tested));
  }

  /// Whether a page can be left without another test.
  boolean isAccepted(WizardPage tested) {
    return resultOf(tested)
        .filter(result -> result.verdict() != TestResult.Verdict.FAILED)
        .isPresent();
  }

  /// Shows a page without a test, so that a cluster can be planned before its machines exist.
  void show(WizardPage wanted) {
    if (wanted != page.get()) {
      abandonTest();
      page.set(wanted);
    }
  }

  /// Tests the current page, and turns it unless the result needs to be read first.
  ///
  /// @param correct receives the first field that keeps the page from being tested or left
  void next(Consumer<FormField> correct) {
    WizardPage current = page.get();
    if (testing.get()) {
      return;
    }
    boolean onlyLogins = current == WizardPage.HOSTS && !isAccepted(current);
    Optional<FormField> wrong =
        model.validate(field ->
            onlyLogins ? isLogin(field) : WizardPage.of(field.path()).compareTo(current) <= 0);
    if (wrong.isPresent()) {
      correct.accept(wrong.get());
    } else if (isAccepted(current)) {
      show(current.turned(true));
    } else {
      test(current);
    }
  }

  private void test(WizardPage tested) {
    int own = ++attempt;
    testing.set(true);
    var _ =
        tests
            .apply(tested)
            .exceptionally(failure -> TestResult.failed(DebugLog.internalError(failure)))
            .thenAccept(result -> {
              if (own == attempt) {
                finish(tested, result);
              }
            });
  }

  private void finish(WizardPage tested, TestResult result) {
    var all = new HashMap<>(results.get());
    all.put(tested, result);
    results.set(Map.copyOf(all));
    testing.set(false);
    // The first page stays, to show what has been detected.
    if (result.passed() && tested != WizardPage.HOSTS) {
      show(tested.turned(true));
    }
  }

  private void abandonTest() {
    attempt++;
    testing.set(false);
  }
}
