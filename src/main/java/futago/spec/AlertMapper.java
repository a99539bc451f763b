package futago.spec;

import futago.spec.AlertChannel.Kind;
import futago.text.Message;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes the fields `alerts`, `language`, `mute` and `prometheus`. Secrets are never
/// written.
final class AlertMapper {
  private static final int MAX_CHANNELS = 20;
  private static final List<String> FIELDS =
      Stream.of(Kind.values()).map(Kind::field).distinct().toList();
  private static final List<String> HOOKS =
      Stream.of(Kind.values()).filter(kind -> isHook(kind.field())).map(Kind::id).toList();

  private static final String PORT =
      ":(?:[1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5])";
  private static final Rule MAIL =
      Rule.matching("\\w[\\w.%+'=-]{0,63}@[A-Za-z0-9][A-Za-z0-9.-]{0,252}", "spec.alert.mail");
  private static final Rule SMTP_SERVER =
      Rule.of(by -> !by.contains("@"), _ -> Message.of("spec.alert.login"))
          .and(
              Rule.matching(
                  "(?i:smtps?://)?" + WebhookUrl.HOST + "(?:" + PORT + ")?/?", "spec.alert.by"));
  private static final Rule USER = Rule.matching("[!-~&&[^:]]{1,254}", "spec.alert.user");
  private static final Rule WATCH =
      Rule.matching(WebhookUrl.HOST + "(?:" + PORT + ")?", "spec.alert.watch");
  private static final Rule SCRAPE_SOURCE =
      value ->
          Ip.parse(value).isPresent() ? Optional.empty() : NetworkRules.NETWORK.validate(value);

  private AlertMapper() {}

  static AlertsSpec read(FieldReader spec) {
    List<AlertChannel> channels =
        spec.list("alerts", MAX_CHANNELS, String.join(" ", FIELDS) + " by user from kind").stream()
            .flatMap(entry -> readChannel(entry).stream())
            .toList();
    return new AlertsSpec(
        IntStream.range(0, channels.size()).mapToObj(at -> disambiguate(channels, at)).toList(),
        spec.text("language", NameRules.oneOf(List.of("en", "ja")), "en"),
        spec.textList("prometheus", SCRAPE_SOURCE).stream()
            .map(from -> from.contains("/") ? from : from + (from.contains(":") ? "/128" : "/32"))
            .flatMap(from -> NetworkRules.network(from).stream())
            .map(Subnet::toString)
            .distinct()
            .toList(),
        spec.textList("mute", NameRules.oneOf(AlertsSpec.TOPICS)).stream().distinct().toList());
  }

  private static AlertChannel disambiguate(List<AlertChannel> all, int at) {
    AlertChannel channel = all.get(at);
    List<Integer> duplicates =
        IntStream.range(0, all.size())
            .filter(each -> all.get(each).id().equals(channel.id()))
            .boxed()
            .toList();
    String suffix =
        duplicates.size() == 1
            ? ""
            : " (" + (duplicates.indexOf(at) + 1) + "/" + duplicates.size() + ")";
    return new AlertChannel(
        channel.kind(), channel.to(), channel.mail(), channel.secretUrl(), suffix);
  }

  private static Optional<AlertChannel> readChannel(FieldReader entry) {
    List<String> named = FIELDS.stream().filter(entry::has).toList();
    if (named.size() != 1) {
      if (!named.isEmpty() || FIELDS.stream().allMatch(entry::isOmitted)) {
        entry.reject(Message.of("spec.alert.one", String.join(", ", FIELDS)));
      }
      return Optional.empty();
    }
    String field = named.getFirst();
    Stream.of("by", "user", "from", "kind")
        .filter(more -> entry.has(more) && !field.equals(more.equals("kind") ? "webhook" : "mail"))
        .forEach(more -> entry.reject(more, Message.of("spec.alert.foreign", field)));
    return switch (field) {
      case "mail" -> Optional.of(mail(entry));
      case "watch" ->
          entry
              .text(field, WATCH)
              .map(to -> to.matches(".*:\\d+") ? to : to + ":5432")
              .map(to -> new AlertChannel(Kind.WATCH, to, Optional.empty(), Optional.empty(), ""));
      default -> web(entry, field);
    };
  }

  private static AlertChannel mail(FieldReader entry) {
    String by =
        entry.required("by", "smtp://mail.example.com:587", SMTP_SERVER).toLowerCase(Locale.ROOT);
    Optional<String> user = entry.text("user", USER);
    String server = by.replaceFirst("^smtps?://", "").replaceFirst("/$", "");
    // The port takes precedence over the scheme. Port 465 uses implicit TLS. Ports 25 and 587 use
    // STARTTLS, which is equally mandatory if there is a login.
    boolean startTls = user.isPresent() && server.matches(".*:(25|587)");
    boolean implicitTls = server.endsWith(":465") || (by.startsWith("smtps://") && !startTls);
    var mail =
        new AlertChannel.Mail(
            (implicitTls ? "smtps://" : "smtp://") + server, user, entry.text("from", MAIL));
    String to = String.join(", ", entry.textList("mail", MAIL));
    return new AlertChannel(Kind.MAIL, to, Optional.of(mail), Optional.empty(), "");
  }

  private static Optional<AlertChannel> web(FieldReader entry, String field) {
    Optional<String> kind =
        isHook(field) ? entry.text("kind", NameRules.oneOf(HOOKS)) : Optional.of(field);
    return entry
        .parseSecret(
            field, typed -> WebhookUrl.parse(typed, field.equals("ntfy")), "spec.alert.address")
        .map(address ->
            new AlertChannel(
                kind.map(word -> Kind.valueOf(word.toUpperCase(Locale.ROOT)))
                    .orElseGet(() -> detectKind(address.redacted())),
                address.redacted(),
                Optional.empty(),
                address.secretUrl(),
                ""));
  }

  private static Kind detectKind(String redactedUrl) {
    if (redactedUrl.matches("https://hooks\\.slack(-gov)?\\.com/.*")) {
      return Kind.SLACK;
    }
    if (redactedUrl.matches("https://((ptb|canary)\\.)?discord(app)?\\.com/.*")) {
      return Kind.DISCORD;
    }
    if (redactedUrl.startsWith("https://chat.googleapis.com/")) {
      return Kind.GOOGLECHAT;
    }
    return redactedUrl.matches(
            "https://.*\\.(logic\\.azure\\.(com|us)|powerplatform\\.(com|microsoft\\.us)|api\\.appsplatform\\.us)[:/].*")
        ? Kind.TEAMS
        : Kind.JSON;
  }

  private static boolean isHook(String field) {
    return field.equals("webhook");
  }

  static void write(AlertsSpec alerts, ObjectNode root) {
    for (AlertChannel channel : alerts.channels()) {
      ObjectNode json =
          root.withArrayProperty("alerts").addObject().put(channel.kind().field(), channel.to());
      if (isHook(channel.kind().field())) {
        json.put("kind", channel.kind().id());
      }
      channel.mail().ifPresent(mail -> json.put("by", mail.by()));
      channel.mail().flatMap(AlertChannel.Mail::user).ifPresent(user -> json.put("user", user));
      channel.mail().flatMap(AlertChannel.Mail::from).ifPresent(from -> json.put("from", from));
    }
    if (!alerts.language().equals(AlertsSpec.NONE.language())) {
      root.put("language", alerts.language());
    }
    alerts.muted().forEach(topic -> root.withArrayProperty("mute").add(topic));
    alerts.prometheus().forEach(from -> root.withArrayProperty("prometheus").add(from));
  }
}
