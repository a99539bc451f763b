package futago.ui.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.StepId;
import futago.text.Texts;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class StepOutlineTest {
  /// A step that is renamed or deleted loses its texts.
  @Test
  void everyOutlinedStepExists() {
    Texts texts = Texts.in(Locale.ENGLISH);
    assertThat(StepOutline.STEPS.values().stream().flatMap(List::stream).map(StepId::of))
        .allMatch(step -> texts.has(step.title().key()) && texts.has(step.why().key()));
  }
}
