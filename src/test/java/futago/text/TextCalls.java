package futago.text;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/// Uses the compiler to find the call sites that pass arguments to a message. These are calls of
/// Futago methods whose parameters end in `String, Object...` or similar.
record TextCalls(Trees trees, Flows flows) {
  /// Methods that prepend the node name to the arguments.
  private static final Set<String> NODE_FIRST =
      Set.of(
          "CheckContext.refused",
          "CheckContext.refusedUnlessConfirmed",
          "StepBuilder.orRefused",
          "RemoteException.of");

  /// Methods that also format the key with the suffix `.cure`, using the same arguments.
  private static final Set<String> WITH_REMEDY =
      Set.of("Finding.of", "Proposal.refused", "ActionVerdict.unless");

  private static final Set<String> NO_KEYS = Set.of("node", "what", "userMessage");

  /// A call site that passes arguments to a message.
  ///
  /// @param keys the possible message keys, with `*` for parts known only at run time
  /// @param values the possible types of each argument
  record Site(String file, List<String> keys, List<Set<String>> values) {}

  static List<Site> in(Path sources) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        var all = Files.walk(sources)) {
      var java =
          files.getJavaFileObjectsFromPaths(
              all.filter(each -> each.toString().endsWith(".java")).toList());
      var task = (JavacTask) compiler.getTask(null, files, null, List.of("-proc:none"), null, java);
      Iterable<? extends CompilationUnitTree> units = task.parse();
      task.analyze();
      var calls = new TextCalls(Trees.instance(task), new Flows(Trees.instance(task)));
      units.forEach(unit -> calls.flows.scan(new TreePath(unit), null));
      return calls.flows.calls.stream().filter(calls::givesValues).map(calls::site).toList();
    }
  }

  /// Excludes calls that only forward their varargs, which are checked at the original call site.
  private boolean givesValues(Flows.Call call) {
    return call.method().isVarArgs()
        && call.method().getEnclosingElement().toString().startsWith("futago.")
        && call.method().toString().matches(".*String,.*Object\\.\\.\\.\\)")
        && !type(call.arguments().getLast()).matches("Object(\\[]|\\.\\.\\.)");
  }

  private Site site(Flows.Call call) {
    var parameters = call.method().getParameters();
    int fixed = parameters.size() - 1;
    String name =
        call.method().getEnclosingElement().getSimpleName() + "." + call.method().getSimpleName();
    List<String> keys =
        IntStream.range(0, fixed)
            .filter(i -> !NO_KEYS.contains(parameters.get(i).toString()))
            .mapToObj(call.arguments()::get)
            .filter(each -> type(each).equals("String"))
            .flatMap(flows::strings)
            .flatMap(
                key -> WITH_REMEDY.contains(name) ? Stream.of(key, key + ".cure") : Stream.of(key))
            .toList();
    var values = new ArrayList<Set<String>>();
    if (NODE_FIRST.contains(name)) {
      values.add(Set.of("String"));
    }
    call.arguments().stream().skip(fixed).map(each -> types(each, name)).forEach(values::add);
    Path file = Path.of(call.place().getCompilationUnit().getSourceFile().toUri());
    return new Site(file.getFileName().toString(), keys, values);
  }

  /// Returns an argument's possible types. In a step's checks, a `Probe` is replaced by its output.
  private Set<String> types(TreePath value, String method) {
    List<TreePath> origins = flows.origins(value, each -> !type(each).contains("Object"));
    return origins.stream()
        .map(this::type)
        .map(type ->
            type.equals("Probe") && method.matches("(CheckContext|StepBuilder)\\..*")
                ? "String"
                : type)
        .collect(Collectors.toSet());
  }

  private String type(TreePath value) {
    return String.valueOf(trees.getTypeMirror(value)).replaceAll("\\b[a-z]+\\.", "");
  }
}
