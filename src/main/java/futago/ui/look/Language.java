package futago.ui.look;

import futago.slide.Durations;
import futago.text.Message;
import futago.text.Texts;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.beans.value.WeakChangeListener;

/// The language that the window speaks now. What is bound to it changes with it at once.
public final class Language {
  /// The languages that there are texts in.
  public static final List<Locale> ALL = List.of(Locale.JAPANESE, Locale.ENGLISH);

  private final Value<Locale> locale = new Value<>(Locale.ENGLISH);
  private Texts texts;

  /// Held, for what follows another language is held by nobody else.
  private final ChangeListener<Locale> following = (_, _, now) -> speak(now);

  /// Speaks that language from the start, or English where there are no texts in it.
  public Language(Locale locale) {
    speak(locale);
  }

  /// A language that follows this one for as long as somebody speaks it. Views that come and go
  /// listen to one of their own: whatever listens to the window's stays as long as the window.
  public Language branch() {
    var branch = new Language(locale.get());
    locale.addListener(new WeakChangeListener<>(branch.following));
    return branch;
  }

  /// Speaks that language from now on.
  public void speak(Locale wanted) {
    Locale known =
        ALL.stream()
            .filter(each -> each.getLanguage().equals(wanted.getLanguage()))
            .findFirst()
            .orElse(Locale.ENGLISH);
    texts = Texts.forWindow(known);
    locale.set(known);
  }

  /// The language; whoever makes texts without binding them listens to it.
  public ReadOnlyObjectProperty<Locale> locale() {
    return locale;
  }

  /// The texts in the language of now.
  public Texts texts() {
    return texts;
  }

  /// A text in the language of now.
  public String say(String key, Object... arguments) {
    return say(Message.of(key, arguments));
  }

  /// A message in the language of now.
  public String say(Message message) {
    return texts.say(message);
  }

  /// A time in the language of now.
  public String say(Duration time) {
    return Durations.say(time, texts);
  }

  /// How long ago something began, in whole seconds.
  public String since(Instant begun, Instant now) {
    return say(Duration.ofSeconds(Math.max(0, Duration.between(begun, now).toSeconds())));
  }

  /// A whole number as it is written in the language of now, such as `1,204`.
  public String number(long value) {
    return NumberFormat.getIntegerInstance(locale.get()).format(value);
  }

  /// A number with one decimal.
  public String decimal(double value) {
    NumberFormat format = NumberFormat.getNumberInstance(locale.get());
    format.setMinimumFractionDigits(1);
    format.setMaximumFractionDigits(1);
    return format.format(value);
  }

  /// An amount of data: KiB, or a larger unit with one decimal.
  public String kib(long kib) {
    double mib = kib / 1024.0;
    return mib < 1
        ? number(kib) + " KiB"
        : mib < 1024 ? decimal(mib) + " MiB" : decimal(mib / 1024) + " GiB";
  }

  /// A text that follows the language.
  public StringBinding saying(String key, Object... arguments) {
    return Bindings.createStringBinding(() -> say(key, arguments), locale);
  }

  /// Does something now, and again whenever the language or one of these values has changed.
  public void follow(Runnable draw, ObservableValue<?>... values) {
    for (ObservableValue<?> value : values) {
      value.addListener((_, _, _) -> draw.run());
    }
    locale.addListener((_, _, _) -> draw.run());
    draw.run();
  }

  /// One of several texts, which follows the language and the given values.
  ///
  /// @param key which one
  public StringBinding choosing(Supplier<String> key, ObservableValue<?>... values) {
    return following(() -> say(key.get()), values);
  }

  /// A text that follows the language and the given values.
  public StringBinding following(Callable<String> text, ObservableValue<?>... values) {
    ObservableValue<?>[] all = Arrays.copyOf(values, values.length + 1);
    all[values.length] = locale;
    return Bindings.createStringBinding(text, all);
  }

  /// A day and a time of it.
  public String say(Instant when, ZoneId zone) {
    return DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.SHORT)
        .withLocale(locale.get())
        .withZone(zone)
        .format(when);
  }
}
