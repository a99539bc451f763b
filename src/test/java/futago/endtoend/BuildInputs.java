package futago.endtoend;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the test code that builds the lab's clusters.
final class BuildInputs {
  private static final Path CLASSES = Path.of("target/test-classes");

  private BuildInputs() {}

  /// Returns the class files that [LabFixture] uses, directly or not, and the scripts that they
  /// name.
  static List<Path> files() throws IOException {
    var files = new TreeSet<Path>();
    var constants = new HashSet<String>();
    var pending = new ArrayDeque<>(List.of(LabFixture.class.getName().replace('.', '/')));
    while (!pending.isEmpty()) {
      Path file = CLASSES.resolve(pending.remove() + ".class");
      if (Files.exists(file) && files.add(file)) {
        for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
          if (entry instanceof ClassEntry used) {
            pending.add(used.asInternalName());
          } else if (entry instanceof Utf8Entry text) {
            constants.add(text.stringValue());
          }
        }
      }
    }
    try (Stream<Path> scripts = Files.list(LabMachines.RESOURCES)) {
      scripts
          .filter(script ->
              constants.stream().anyMatch(text -> text.contains(script.getFileName().toString())))
          .forEach(files::add);
    }
    return List.copyOf(files);
  }
}
