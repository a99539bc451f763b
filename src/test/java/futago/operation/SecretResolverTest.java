package futago.operation;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Secret;
import futago.text.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecretResolverTest {
  private static final Message QUESTION = Message.of("test.question");
  private static final Message TOO_SHORT = Message.of("test.short");

  private final Deque<String> typed = new ArrayDeque<>();
  private final List<Optional<Message>> prompts = new ArrayList<>();

  private SecretResolver resolver(Map<String, String> environment) {
    return new SecretResolver(
        environment,
        (_, rejection) -> {
          prompts.add(rejection);
          return Optional.ofNullable(typed.poll()).map(Secret::of);
        });
  }

  private static SecretResolver.Need need(Optional<String> stored) {
    return new SecretResolver.Need(
        List.of("VARIABLE"),
        stored.map(Secret::of),
        QUESTION,
        secret -> secret.length() < 4 ? Optional.of(TOO_SHORT) : Optional.empty());
  }

  private static SecretResolver.Found found(String secret) {
    return new SecretResolver.Found(Secret.of(secret));
  }

  @Test
  void theEnvironmentPrecedesTheNodesAndTheNodesPrecedeTheUser() throws Exception {
    SecretResolver.Need need = need(Optional.of("stored"));
    assertThat(resolver(Map.of("VARIABLE", "given")).resolve(need)).isEqualTo(found("given"));
    assertThat(resolver(Map.of("VARIABLE", "")).resolve(need)).isEqualTo(found("stored"));
    assertThat(prompts).isEmpty();
  }

  @Test
  void anInvalidVariableIsReportedWithoutAPrompt() throws Exception {
    assertThat(resolver(Map.of("VARIABLE", "x")).resolve(need(Optional.of("stored"))))
        .isEqualTo(new SecretResolver.Invalid(TOO_SHORT));
    assertThat(prompts).isEmpty();
  }

  @Test
  void theUserRetriesAndIsNotAskedAgainAfterward() throws Exception {
    typed.addAll(List.of("x", "valid"));
    SecretResolver resolver = resolver(Map.of());
    assertThat(resolver.resolve(need(Optional.empty()))).isEqualTo(found("valid"));
    assertThat(resolver.resolve(need(Optional.empty()))).isEqualTo(found("valid"));
    assertThat(prompts).containsExactly(Optional.empty(), Optional.of(TOO_SHORT));
  }

  @Test
  void theUserHasThreeTries() throws Exception {
    typed.addAll(List.of("x", "y", "z", "valid"));
    assertThat(resolver(Map.of()).resolve(need(Optional.empty())))
        .isEqualTo(new SecretResolver.Invalid(TOO_SHORT));
  }

  @Test
  void withoutAnySourceTheSecretIsMissing() throws Exception {
    assertThat(resolver(Map.of()).resolve(need(Optional.empty())))
        .isEqualTo(new SecretResolver.Missing());
  }
}
