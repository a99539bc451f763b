package futago.build;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/// A test method, and one of its JUnit tags.
record TaggedMethod(String className, String method, String tag) {
  private static final Path SOURCES = Path.of("src/test/java");

  static List<TaggedMethod> all() throws IOException, ClassNotFoundException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(SOURCES)) {
      files = all.filter(file -> file.toString().endsWith("Test.java")).toList();
    }
    var tests = new ArrayList<TaggedMethod>();
    for (Path file : files) {
      String name =
          SOURCES.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
      Class<?> type = Class.forName(name, false, TaggedMethod.class.getClassLoader());
      for (Method method :
          ReflectionSupport.findMethods(type, _ -> true, HierarchyTraversalMode.TOP_DOWN)) {
        if (AnnotationSupport.isAnnotated(method, Testable.class)) {
          Stream.<AnnotatedElement>of(type, method)
              .flatMap(element ->
                  AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream())
              .forEach(tag -> tests.add(new TaggedMethod(name, method.getName(), tag.value())));
        }
      }
    }
    return tests;
  }

  String source() {
    return SOURCES.resolve(className.replace('.', '/') + ".java").toString();
  }

  boolean matches(String pattern) {
    String[] classAndMethod = pattern.split("#", -1);
    return className.matches("(.*\\.)?" + regex(classAndMethod[0]))
        && (classAndMethod.length == 1
            || Stream.of(classAndMethod[1].split("\\+", -1))
                .anyMatch(glob -> method.matches(regex(glob))));
  }

  private static String regex(String glob) {
    return Pattern.quote(glob).replace("**.", "\\E(.+\\.)?\\Q").replace("*", "\\E[^.]*\\Q");
  }
}
