package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.engine.Stage;
import futago.remote.ssh.SecretRequest;
import futago.remote.ssh.UnknownHostKey;
import futago.slide.StageExplanation;
import futago.ui.ask.LoginDialogs;
import futago.ui.theme.Language;
import futago.ui.theme.Markdown;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.PasswordField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the password and host key dialogs, and the stage explanations.
@Tag("medium")
class QuestionsTest extends WindowFixture {
  private static final SecretRequest PASSWORD =
      new SecretRequest(SecretRequest.Kind.SSH_PASSWORD, "alice", "admin@192.168.137.101", "");
  private static final UnknownHostKey KEY =
      new UnknownHostKey(
          "bob",
          "192.168.137.102",
          22,
          "ssh-ed25519",
          "SHA256:47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU");

  private LoginDialogs login;

  @BeforeEach
  void questions() {
    login =
        new LoginDialogs(window.frame().dialogs(), window.frame().language(), Platform::runLater);
  }

  /// Prompts from a separate thread that blocks for the answer, as a connection does.
  private <T> CompletableFuture<T> asked(Supplier<T> question, String shown) {
    var answer = new CompletableFuture<T>();
    Thread.ofPlatform().daemon().start(() -> answer.complete(question.get()));
    window.await(() -> window.has(shown));
    return answer;
  }

  private CompletableFuture<Optional<Secret>> askedForPassword() {
    return asked(() -> login.supply(PASSWORD), "#dialog-secret");
  }

  private CompletableFuture<Boolean> askedAboutKey() {
    return asked(() -> login.accepts(KEY), "#dialog-yes");
  }

  private static <T> T answerTo(CompletableFuture<T> question) throws Exception {
    return question.get(60, TimeUnit.SECONDS);
  }

  /// Closing requires no answer, and does not wait for the prompting thread.
  @Test
  void theWindowCanBeClosedWhileItAsks() {
    var nodes =
        new ClusterNodes(
            CapturedCluster.spec(),
            node ->
                () -> {
                  assertThat(login.supply(PASSWORD)).isPresent();
                  throw new InterruptedException();
                });
    window.on(
        () -> window.frame().watch(CapturedCluster.spec(), Optional.empty(), nodes, nodes::close));
    window.await(() -> window.has("#dialog-secret"));

    window.requestClose();

    assertThat(window.isShown()).isFalse();
  }

  @Test
  void aPasswordIsTypedUnseenAndReachesWhoAsked() throws Exception {
    CompletableFuture<Optional<Secret>> question = askedForPassword();
    assertThat(window.words("#dialog"))
        .anyMatch(text -> text.contains("alice") && text.contains("admin@192.168.137.101"));

    // Click first, because key presses are lost until the window has the focus.
    window.click("#dialog-secret");
    window.await(() -> window.isFocused("#dialog-secret"));
    window.type("s3cret");
    assertThat(window.says("#dialog", "s3cret")).isFalse();
    PasswordField field = window.part(PasswordField.class, "#dialog-secret");
    window.await(() -> field.getText().equals("s3cret"));
    window.press(KeyCode.ENTER);

    assertThat(answerTo(question).orElseThrow().reveal())
        .isEqualTo("s3cret".getBytes(StandardCharsets.UTF_8));
    window.await(() -> !window.has("#dialog"));
    assertThat(field.getText()).isEmpty();
  }

  @Test
  void anUnknownHostKeyShowsItsFingerprintAndIsTakenOnlyWithAYes() throws Exception {
    CompletableFuture<Boolean> yes = askedAboutKey();
    assertThat(window.words("#dialog"))
        .anyMatch(text -> text.contains(KEY.fingerprint()) && text.contains("192.168.137.102"));
    window.click("#dialog-yes");
    assertThat(answerTo(yes)).isTrue();

    CompletableFuture<Boolean> no = askedAboutKey();
    window.click("#dialog-no");
    assertThat(answerTo(no)).isFalse();

    CompletableFuture<Boolean> away = askedAboutKey();
    window.press(KeyCode.ESCAPE);
    assertThat(answerTo(away)).isFalse();
  }

  /// Canceling the second dialog returns no password.
  @Test
  void twoConnectionsThatAskAtOnceAreAnsweredOneAfterTheOther() throws Exception {
    CompletableFuture<Boolean> key = askedAboutKey();
    CompletableFuture<Optional<Secret>> password =
        asked(() -> login.supply(PASSWORD), "#dialog-yes");
    window.settle();
    window.click("#dialog-yes");
    assertThat(answerTo(key)).isTrue();

    window.await(() -> window.has("#dialog-secret"));
    window.press(KeyCode.ESCAPE);
    assertThat(answerTo(password)).isEmpty();
  }

  @Test
  void theStageOfTheSlideIsExplainedByKeyboardAndByMouse() {
    begin();
    window.select("drbd.resource");

    window.press(KeyCode.CONTROL, KeyCode.I);
    window.await(() -> window.has("#dialog-reading"));
    assertThat(window.words("#dialog")).contains("DRBD").anyMatch(text -> text.contains("dstate"));
    assertThat(texts())
        .contains("/dev/drbd0")
        .contains("bob")
        .doesNotContain("{")
        .doesNotContain("**");
    window.press(KeyCode.ESCAPE);
    window.await(() -> !window.has("#dialog"));

    window.speak(Locale.JAPANESE);
    window.click("#slide-explain");
    window.await(() -> window.has("#dialog-reading"));
    assertThat(texts()).contains("初期同期について");
    window.click("#dialog-close");
    window.await(() -> !window.has("#dialog"));
  }

  @Test
  void everyExplanationCanBeDrawn() {
    window.on(() -> {
      for (Locale language : Language.ALL) {
        for (Stage stage : plan.stages()) {
          String text = StageExplanation.of(stage, plan.spec(), language).orElseThrow();
          assertThat(Markdown.of(text).getChildren()).as(stage.name()).hasSizeGreaterThan(4);
        }
      }
    });
  }

  private String texts() {
    Node reading = window.part(Node.class, "#dialog-reading");
    return window.ask(() ->
        Stream.concat(
                reading.lookupAll(".md-text").stream().map(text -> ((Text) text).getText()),
                reading.lookupAll(".md-block").stream().map(text -> ((Labeled) text).getText()))
            .collect(Collectors.joining()));
  }
}
