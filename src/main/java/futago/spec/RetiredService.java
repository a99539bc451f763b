package futago.spec;

import futago.text.Message;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A webhook or mail service that has ended or is about to. Its channels stay valid and keep their
/// kind, because the nodes store a channel's secret under an ID that depends on the kind.
public enum RetiredService {
  TEAMS_CONNECTOR(
      "(?:webhook|outlook)\\.office(?:365)?\\.(?:com|us)|webhook\\.partner\\.outlook\\.cn"),
  /// Azure Logic Apps still use these hosts; Teams workflows and Power Automate have left them.
  OLD_WORKFLOW_URL("logic\\.azure\\.(?:com|us|cn)"),
  MICROSOFT_PASSWORD_LOGIN(
      "(?<!protection\\.)(?:office365\\.(?:com|us)|(?:office|outlook|live|hotmail)\\.com"
          + "|partner\\.outlook\\.cn)"),
  LINE_NOTIFY("notify-(?:api|bot)\\.line\\.me"),
  GUILDED("guilded\\.gg"),
  AMAZON_CHIME("hooks\\.chime\\.aws"),
  AMAZON_WORKMAIL("mail\\.[a-z0-9-]+\\.awsapps\\.com"),
  OPSGENIE("opsgenie\\.(?:com|net)");

  private final Pattern url;

  RetiredService(String domains) {
    url = Pattern.compile("[a-z]+://(?:[\\w-]+\\.)*(?:" + domains + ")\\.?(?::\\d+)?(?:/.*)?");
  }

  /// Returns the service that the channel uses, if it is one of these.
  public static Optional<RetiredService> of(AlertChannel channel) {
    return Stream.of(values()).filter(service -> service.isUsedBy(channel)).findFirst();
  }

  private boolean isUsedBy(AlertChannel channel) {
    Optional<AlertChannel.Mail> mail = channel.mail();
    Optional<String> address =
        switch (this) {
          case MICROSOFT_PASSWORD_LOGIN ->
              mail.filter(each -> each.user().isPresent()).map(AlertChannel.Mail::by);
          case AMAZON_WORKMAIL -> mail.map(AlertChannel.Mail::by);
          default -> Optional.of(channel.to());
        };
    return address.filter(url.asMatchPredicate()).isPresent();
  }

  /// Says what has ended and what to use instead, without the secret part of the channel's URL.
  public Message caution(AlertChannel channel) {
    String server = channel.mail().map(AlertChannel.Mail::by).orElseGet(channel::displayName);
    return switch (this) {
      case TEAMS_CONNECTOR -> Message.of("alerts.retired.connector", server);
      case OLD_WORKFLOW_URL -> Message.of("alerts.retired.workflow", server);
      case MICROSOFT_PASSWORD_LOGIN -> Message.of("alerts.office365", server);
      case LINE_NOTIFY -> ended(server, "LINE Notify", "2025-03-31");
      case GUILDED -> ended(server, "Guilded", "2025-12-19");
      case AMAZON_CHIME -> ended(server, "Amazon Chime", "2026-02-20");
      case AMAZON_WORKMAIL -> ended(server, "Amazon WorkMail", "2027-03-31");
      case OPSGENIE -> ended(server, "Opsgenie", "2027-04-05");
    };
  }

  private static Message ended(String server, String service, String lastDay) {
    return Message.of("alerts.retired.service", server, service, lastDay);
  }
}
