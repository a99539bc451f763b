package futago.ui.theme;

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

/// The GUI's current language. Bound texts update immediately when it changes.
public final class Language {
  /// The supported languages.
  public static final List<Locale> ALL = List.of(Locale.JAPANESE, Locale.ENGLISH);

  private final Value<Locale> locale = new Value<>(Locale.ENGLISH);
  private Texts texts;

  /// A strong reference to the listener, which the parent of a branch holds only weakly.
  private final ChangeListener<Locale> following = (_, _, now) -> setLocale(now);

  /// Starts with the given language, or with English if it is unsupported.
  public Language(Locale locale) {
    setLocale(locale);
  }

  /// Returns a child that follows this language and can be garbage-collected. Short-lived views
  /// must bind to a branch, because listeners on the window's language live as long as the window.
  public Language branch() {
    var branch = new Language(locale.get());
    locale.addListener(new WeakChangeListener<>(branch.following));
    return branch;
  }

  /// Switches to the given language, or to English if it is unsupported.
  public void setLocale(Locale wanted) {
    Locale known =
        ALL.stream()
            .filter(each -> each.getLanguage().equals(wanted.getLanguage()))
            .findFirst()
            .orElse(Locale.ENGLISH);
    texts = Texts.forWindow(known);
    locale.set(known);
    // A property notifies its bindings only if it was read since the last change, and they read
    // `texts` instead.
    locale.get();
  }

  /// The current locale. Code that sets texts without bindings must listen to it.
  public ReadOnlyObjectProperty<Locale> locale() {
    return locale;
  }

  /// The messages of the current language.
  public Texts texts() {
    return texts;
  }

  /// Formats the message with the given key.
  public String format(String key, Object... arguments) {
    return format(Message.of(key, arguments));
  }

  /// Formats a message.
  public String format(Message message) {
    String text = texts.format(message);
    // The Japanese font draws an ellipsis at half height, which looks wrong after Latin letters.
    return locale.get().equals(Locale.ENGLISH) && text.endsWith("…")
        ? text.substring(0, text.length() - 1) + "..."
        : text;
  }

  /// Formats a duration.
  public String format(Duration time) {
    return Durations.format(time, texts);
  }

  /// Formats a duration that a line break must not split.
  public String formatUnbroken(Duration time) {
    return format(time).replace(' ', '\u00a0');
  }

  /// Formats the elapsed time in whole seconds.
  public String since(Instant begun, Instant now) {
    return format(Duration.ofSeconds(Math.max(0, Duration.between(begun, now).toSeconds())));
  }

  /// Formats an integer, such as `1,204`.
  public String number(long value) {
    return NumberFormat.getIntegerInstance(locale.get()).format(value);
  }

  /// Formats a number with one decimal place.
  public String decimal(double value) {
    NumberFormat format = NumberFormat.getNumberInstance(locale.get());
    format.setMinimumFractionDigits(1);
    format.setMaximumFractionDigits(1);
    return format.format(value);
  }

  /// Formats a size in KiB, or in a larger unit with one decimal place.
  public String kib(long kib) {
    double mib = kib / 1024.0;
    return mib < 1
        ? number(kib) + " KiB"
        : mib < 1024 ? decimal(mib) + " MiB" : decimal(mib / 1024) + " GiB";
  }

  /// Returns a binding of a message that updates with the language.
  public StringBinding bind(String key, Object... arguments) {
    return Bindings.createStringBinding(() -> format(key, arguments), locale);
  }

  /// Runs an action now, and again whenever the language or one of the values changes.
  public void observe(Runnable draw, ObservableValue<?>... values) {
    for (ObservableValue<?> value : values) {
      value.addListener((_, _, _) -> draw.run());
    }
    locale.addListener((_, _, _) -> draw.run());
    draw.run();
  }

  /// Returns a binding whose message key is reevaluated when the language or one of the values
  /// changes.
  ///
  /// @param key supplies the current message key
  public StringBinding bindKey(Supplier<String> key, ObservableValue<?>... values) {
    return bindText(() -> format(key.get()), values);
  }

  /// Returns a binding that is recomputed when the language or one of the values changes.
  public StringBinding bindText(Callable<String> text, ObservableValue<?>... values) {
    ObservableValue<?>[] all = Arrays.copyOf(values, values.length + 1);
    all[values.length] = locale;
    return Bindings.createStringBinding(text, all);
  }

  /// Formats a date and time.
  public String format(Instant when, ZoneId zone) {
    return DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.SHORT)
        .withLocale(locale.get())
        .withZone(zone)
        .format(when);
  }
}
