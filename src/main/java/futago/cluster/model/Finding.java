package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import futago.text.Message;
import java.util.List;

/// A condition of the cluster that the user should know about, with its remedy.
///
/// @param what the condition, including the node or resource concerned
/// @param remedy what to do next
/// @param kind what it means for the verdict, which must not depend on the wording
/// @param step the button for the remedy
/// @param details the findings that this one explains
public record Finding(
    Message what,
    @JsonProperty("cure") Message remedy,
    @JsonIgnore Kind kind,
    @JsonIgnore Subject subject,
    @JsonIgnore NextStep step,
    @JsonIgnore List<Message> details) {
  /// The kinds of finding that a verdict tells apart.
  public enum Kind {
    OTHER,
    /// It also occurs while the cluster recovers automatically.
    TRANSITIONAL,
    /// A node's answer could not be parsed, which also occurs while its services start or stop.
    UNREADABLE,
    STANDBY_MODE,
    /// `futago stop` has stopped the cluster.
    STOPPED,
    NOT_INSTALLED,
    /// The summary of a healthy cluster.
    ALL_WELL,
    /// The summary of a current or imminent outage, from which the cluster recovers automatically.
    OUTAGE,
    /// The summary while one node serves and its peer is offline.
    WITHOUT_STANDBY,
    /// The summary while one node serves and its peer catches up.
    REJOINING
  }

  @JsonCreator
  public Finding(@JsonProperty("what") Message what, @JsonProperty("cure") Message remedy) {
    this(what, remedy, Kind.OTHER);
  }

  public Finding(Message what, Message remedy, Kind kind) {
    this(what, remedy, kind, Subject.OTHER, NextStep.NONE, List.of());
  }

  /// Creates a finding from a message key. The remedy has the same key with `.cure` appended, and
  /// the same arguments.
  public static Finding of(String key, Object... arguments) {
    return of(Kind.OTHER, key, arguments);
  }

  public static Finding of(Kind kind, String key, Object... arguments) {
    return new Finding(Message.of(key, arguments), Message.of(key + ".cure", arguments), kind);
  }

  /// Returns the same finding in other words.
  public Finding reworded(Message otherWhat) {
    return new Finding(otherWhat, remedy, kind, subject, step, details);
  }

  public Finding about(Topic topic) {
    return about(topic, "");
  }

  public Finding about(Topic topic, String node) {
    return new Finding(what, remedy, kind, new Subject(topic, node), step, details);
  }

  public Finding withStep(NextStep first) {
    return new Finding(what, remedy, kind, subject, first, details);
  }

  public Finding withDetails(List<Message> explained) {
    return new Finding(what, remedy, kind, subject, step, List.copyOf(explained));
  }

  public boolean isAbout(Topic topic) {
    return subject.topic() == topic;
  }
}
