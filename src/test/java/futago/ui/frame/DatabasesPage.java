package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ClientDriver;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javafx.scene.control.Button;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.controlsfx.control.SegmentedButton;

/// Uses the Databases page as the owner of an office would.
public final class DatabasesPage {
  private final TestWindow window;
  private final Duration timeout;
  private final Consumer<String> picture;

  /// @param picture saves a screenshot under a name
  DatabasesPage(TestWindow window, Duration timeout, Consumer<String> picture) {
    this.window = window;
    this.timeout = timeout;
    this.picture = picture;
  }

  /// Opens a tab, and returns the screen once it has the text.
  public String open(String tab, String text) throws InterruptedException {
    window.turnTo(ClusterPage.DATABASES);
    window.fire("#tab-" + tab);
    await(() -> screen().contains(text));
    picture.accept(tab);
    return screen();
  }

  public String addDatabase(String name, String password) throws InterruptedException {
    open("databases", "owned by");
    window.fire("#database-add");
    window.write("#form-name", name);
    return submit(password, "add-database");
  }

  public String addReadOnlyLogin(String name, String database, String password)
      throws InterruptedException {
    open("logins", "Everything");
    window.fire("#login-add");
    window.write("#form-name", name);
    choose("#form-database", database);
    return submit(password, "add-login");
  }

  public String changePassword(String login, String password) throws InterruptedException {
    open("logins", login);
    press(login, ".login-password");
    return submit(password, "password");
  }

  private String submit(String password, String name) throws InterruptedException {
    window.write("#form-password", password);
    window.write("#form-again", password);
    picture.accept(name + "-form");
    window.fire("#form-submit");
    return finish("databases", name, "");
  }

  /// Saves the certificate, and returns a login's string for each driver.
  public Map<ClientDriver, String> connectionStrings(String login) throws InterruptedException {
    open("logins", login);
    press(login, ".login-connect");
    window.fire("#certificate-save");
    await(() -> screen().contains("Saved the certificate"));
    picture.accept("connect");
    var strings = new EnumMap<ClientDriver, String>(ClientDriver.class);
    for (var button : window.part(SegmentedButton.class, "#connection-drivers").getButtons()) {
      window.on(button::fire);
      strings.put((ClientDriver) button.getUserData(), window.text("#connection"));
    }
    return strings;
  }

  /// Clicks a button in the row of a name, or of its restored table, and runs the operation.
  ///
  /// @param typed the text for a typed confirmation
  public String operate(String row, String button, String typed) throws InterruptedException {
    press(row, "." + button);
    return finish(button.startsWith("restored") ? "restored" : "databases", button, typed);
  }

  /// Chooses the entry of a drop-down list.
  public void choose(String menu, String entry) throws InterruptedException {
    await(() -> {
      MenuButton button = window.part(MenuButton.class, menu);
      button.getOnShowing().handle(null);
      Optional<MenuItem> found =
          button.getItems().stream()
              .filter(
                  item -> ((CustomMenuItem) item).getContent().getAccessibleText().equals(entry))
              .findFirst();
      found.ifPresent(MenuItem::fire);
      return found.isPresent();
    });
  }

  private void press(String row, String button) throws InterruptedException {
    Supplier<Optional<Button>> found =
        () ->
            window.frame().node().lookupAll(".catalog-row").stream()
                .filter(each ->
                    each.getUserData().toString().matches(Pattern.quote(row) + "(_\\d+_\\d+)?"))
                .map(each -> (Button) each.lookup(button))
                .filter(each -> each != null && !each.isDisabled())
                .findFirst();
    await(() -> {
      Optional<Button> ready = found.get();
      ready.ifPresent(Button::fire);
      return ready.isPresent();
    });
  }

  /// Confirms if asked, and returns what the panel says at the end.
  private String finish(String panel, String name, String typed) throws InterruptedException {
    String id = "#" + panel;
    await(() -> window.has(id + "-yes") || window.has(id + "-close"));
    if (window.has(id + "-yes")) {
      picture.accept(name + "-asked");
      if (window.has(id + "-typed")) {
        assertThat(window.isOn(id + "-yes")).isFalse();
        window.write(id + "-typed", typed);
      }
      window.fire(id + "-yes");
      await(() -> window.has(id + "-close"));
    }
    picture.accept(name + "-outcome");
    String said = String.join("\n", window.words(id + "-panel"));
    window.fire(id + "-close");
    return said;
  }

  public String screen() {
    window.draw();
    return String.join("\n", window.visibleWords(".futago"));
  }

  private void await(BooleanSupplier condition) throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    while (!window.ask(condition::getAsBoolean)) {
      assertThat(Instant.now()).as(this::screen).isBefore(deadline);
      Thread.sleep(timeout.dividedBy(2000));
    }
  }
}
