package futago.ui.frame;

import futago.cluster.reading.CapturedCluster;
import futago.engine.Plan;
import futago.remote.ssh.SecretRequest;
import futago.report.bundle.Bundle;
import futago.spec.SpecWriter;
import futago.ui.Picturing;
import futago.ui.ScriptedRuns;
import futago.ui.UiFixture;
import futago.ui.ask.LoginDialogs;
import futago.ui.theme.Scrolling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saves screenshots of every view to `target/screenshots`, in both languages, both themes and four
/// sizes: `mvn test -Dtest=Screenshots`. `-Dfutago.views=PATTERN` selects views.
class Screenshots {
  @TempDir private Path home;

  /// How to open a view, and what to do before each screenshot.
  private record View(Consumer<Scene> open, Consumer<TestWindow> before) {
    View(Consumer<Scene> open) {
      this(open, _ -> {});
    }
  }

  /// A window with its plan and scripted runs.
  private record Scene(TestWindow window, Plan plan, ScriptedRuns runs) {
    void open() {
      window.begin(plan, new CapturedCluster("healthy"), runs, Optional.of(file("pgha")));
    }

    Path file(String name) {
      try {
        return Files.writeString(
            window.frame().context().home().resolve(name + ".json"),
            SpecWriter.write(plan.spec()).replace("pgha", name));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void openAt(String step) {
      open();
      window.select(step);
    }

    void runUntil(BooleanSupplier reached) {
      open();
      window.runAll();
      window.await(reached);
    }

    void build() {
      runs.doneBefore("verify.switch-back");
      runUntil(() -> window.has("#node-alice") && window.has("#notice-good"));
    }

    void present() {
      window.on(() -> window.frame().presenting().set(true));
    }
  }

  @Test
  void ofEveryView() throws Exception {
    for (Map.Entry<String, View> view : views().entrySet()) {
      if (!view.getKey().matches(System.getProperty("futago.views", ".*"))) {
        continue;
      }

      try (var window = TestWindow.open(Files.createTempDirectory(home, ""))) {
        Plan plan = UiFixture.plan();
        view.getValue().open().accept(new Scene(window, plan, new ScriptedRuns(plan)));
        for (int[] size : Picturing.SIZES) {
          window.layOut(size[0], size[1]);
          Picturing.inAllLooks(
              view.getKey(),
              size,
              (language, theme) -> {
                window.speak(language);
                window.on(() -> window.frame().theme().set(theme));
                window.settle();
                view.getValue().before().accept(window);
                return window.snapshot();
              });
        }
      }
    }
  }

  private static Map<String, View> views() {
    var views = new LinkedHashMap<String, View>();
    views.put("welcome", new View(_ -> {}));
    views.put(
        "recover",
        new View(
            _ -> {},
            window -> {
              window.press(KeyCode.ESCAPE);
              window.fire("#recover-spec");
            }));
    views.put(
        "rehearsal",
        new View(
            _ -> {},
            window -> {
              window.press(KeyCode.ESCAPE);
              // The form is never submitted, so nothing connects.
              window.on(() -> new DisasterController(window.frame(), null).rehearse(null));
            }));
    views.put(
        "recovery-sheet",
        new View(
            _ -> {},
            window -> {
              window.press(KeyCode.ESCAPE);
              window.fire("#recover-sheet");
            }));
    views.put(
        "power",
        new View(
            scene -> {
              scene.build();
              scene.window().turnTo(ClusterPage.OPERATIONS);
              scene.window().fire("#operations-power");
            },
            window -> {
              Node row = window.part(Node.class, "#row-power");
              window.on(() -> Scrolling.to(row));
              window.settle();
            }));
    views.put(
        "bundle-failed",
        new View(
            scene -> {
              scene.window().frame().context().home().resolve("futago-bundle.txt").toFile().mkdir();
              scene.build();
              scene.window().turnTo(ClusterPage.OPERATIONS);
              scene.window().fire("#operations-bundle");
            },
            window -> {
              window.press(KeyCode.ESCAPE);
              window.fire("#bundle-save");
              window.draw();
              window.await(() -> window.says("#dialog-reading", "futago-bundle.txt"));
              window.settle();
            }));
    views.put("ready", new View(scene -> scene.openAt("drbd.resource")));
    views.put(
        "running",
        new View(scene -> {
          scene.runs().doneBefore("drbd.initial-sync").haltingAt("drbd.initial-sync");
          scene.runUntil(scene.window()::percentShown);
        }));
    views.put(
        "failed",
        new View(scene -> {
          scene.runs().doneBefore("install.pacemaker").failing("install.pacemaker");
          scene.runUntil(() -> scene.window().has("#failure-card"));
        }));
    views.put(
        "conflict",
        new View(scene -> {
          scene.runs().doneBefore("drbd.disk").conflictOfTheDisk();
          scene.runUntil(() -> scene.window().has("#conflict-card"));
        }));
    views.put("built", new View(Scene::build));
    views.put(
        "crm-mon",
        new View(scene -> {
          scene.build();
          scene.window().fire("#show-crm-mon");
        }));
    views.put(
        "home",
        new View(scene -> {
          TestWindow window = scene.window();
          window.click("#enter-hosts");
          window.write("#field-nodes-0-name", "carol");
          window.on(() ->
              window
                  .frame()
                  .remember(window.frame().settings().opened(scene.file("shop").toString())));
          scene.build();
          window.click("#home");
        }));
    for (ClusterPage page : List.of(ClusterPage.OPERATIONS, ClusterPage.DRILLS)) {
      views.put(
          page.name().toLowerCase(Locale.ROOT),
          new View(scene -> {
            scene.build();
            scene.window().turnTo(page);
          }));
    }
    views.put(
        "field",
        new View(scene -> {
          scene.runs().doneBefore("drbd.disk").conflictOfTheDisk();
          scene.runUntil(() -> scene.window().has("#notice-form"));
          scene.window().fire("#notice-form");
        }));
    views.put(
        "words",
        new View(
            _ -> {},
            window -> {
              window.press(KeyCode.ESCAPE);
              window.on(() -> window.frame().presentation().presenting().set(true));
              window.press(KeyCode.F1);
            }));
    views.put(
        "passwords",
        new View(
            _ -> {},
            window -> {
              window.press(KeyCode.ESCAPE);
              var login =
                  new LoginDialogs(
                      window.frame().dialogs(), window.frame().language(), Platform::runLater);
              for (String node : List.of("alice", "bob")) {
                Thread.startVirtualThread(() ->
                    login.supply(
                        new SecretRequest(
                            SecretRequest.Kind.SSH_PASSWORD, node, "root@" + node, "")));
              }
              window.await(() -> window.frame().node().lookupAll(".password-field").size() == 2);
            }));
    views.put(
        "present",
        new View(scene -> {
          scene.openAt("drbd.resource");
          scene.present();
        }));
    views.put(
        "present-cluster",
        new View(scene -> {
          scene.build();
          scene.present();
        }));
    views.put(
        "present-drill",
        new View(scene -> {
          scene.openAt("drbd.resource");
          scene.window().turnTo(ClusterPage.DRILLS);
          scene.window().await(() -> scene.window().isOn("#drill-run"));
          scene.present();
        }));
    // Dialogs keep the language in which they were opened, so reopen them for each screenshot.
    views.put(
        "explained",
        new View(
            scene -> scene.openAt("drbd.resource"),
            window -> {
              window.press(KeyCode.ESCAPE);
              window.on(window.frame()::explain);
              window.settle();
            }));
    views.put(
        "bundle",
        new View(
            scene -> {
              scene.build();
              scene.window().turnTo(ClusterPage.OPERATIONS);
              scene.window().fire("#operations-bundle");
            },
            window -> {
              if (window.ask(window.frame()::isDialogOpen)) {
                window.fire("#dialog-close");
              }
              window.fire("#bundle-save");
              window.draw();
              window.await(() -> window.says("#dialog-reading", Bundle.FILE_NAME));
              window.draw();
            }));
    views.put(
        "question",
        new View(
            _ -> {},
            window -> {
              window.press(KeyCode.ESCAPE);
              String text = window.frame().language().format("ui.closing.text");
              window.on(() ->
                  window
                      .frame()
                      .dialogs()
                      .confirm("ui.closing", text, "ui.closing.yes", true, () -> {}));
              window.settle();
            }));
    return views;
  }
}
