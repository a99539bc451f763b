package futago.slide;

import futago.engine.StepId;
import java.util.Comparator;
import java.util.List;

/// A step prepared for display, with all text localized and all secrets masked.
///
/// @param id the step's ID
/// @param stageNumber the 1-based position of the stage in the plan
/// @param stageTitle the stage's title
/// @param number the 1-based position of the step in its stage
/// @param count the number of steps in the stage
/// @param title what the step achieves
/// @param why why the step is needed
/// @param work the actions, grouped by the nodes they run on
/// @param verification the postconditions, and the commands that show the result
public record Slide(
    StepId id,
    int stageNumber,
    String stageTitle,
    int number,
    int count,
    String title,
    String why,
    List<NodeBlock> work,
    List<NodeBlock> verification) {
  public Slide {
    work = List.copyOf(work);
    verification = List.copyOf(verification);
  }

  /// Returns the slide with the badges that the nodes have while this one is active.
  public Slide withActive(String node) {
    return new Slide(
        id,
        stageNumber,
        stageTitle,
        number,
        count,
        title,
        why,
        relabeled(work, node),
        relabeled(verification, node));
  }

  private static List<NodeBlock> relabeled(List<NodeBlock> blocks, String active) {
    return blocks.stream()
        .map(block ->
            new NodeBlock(
                block.badges().stream()
                    .map(badge -> badge.withActive(active))
                    .sorted(Comparator.comparing(Badge::role))
                    .toList(),
                block.lines()))
        .toList();
  }
}
