package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Asks `.ci/run` or `.ci/full` about its parts, without running them.
record CiScript(Path project, String name) {
  /// Returns the runs of Surefire by part.
  Map<String, List<SurefireRun>> runs() throws IOException, InterruptedException {
    return linesByPart("", "test_runs \"$name\"").entrySet().stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, part -> part.getValue().stream().map(SurefireRun::of).toList()));
  }

  /// Returns the lines that a command prints for each part `$name`.
  Map<String, List<String>> linesByPart(String preparation, String command)
      throws IOException, InterruptedException {
    String text = Files.readString(project.resolve(name));
    String program =
        text.substring(0, text.lastIndexOf("run_parts "))
            + """
            unset FUTAGO_LAB_SUITE
            %s
            for name in "${part_names[@]}"; do %s | sed "s/^/$name /"; done
            """
                .formatted(preparation, command);
    Process bash =
        new ProcessBuilder("bash", "-c", program, name)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(output).isZero();
    return output
        .lines()
        .map(line -> line.split(" ", 2))
        .collect(
            Collectors.groupingBy(
                words -> words[0], Collectors.mapping(words -> words[1], Collectors.toList())));
  }
}
