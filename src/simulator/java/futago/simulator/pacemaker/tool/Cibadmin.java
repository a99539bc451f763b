package futago.simulator.pacemaker.tool;

import futago.simulator.machine.Call;
import futago.simulator.machine.FileTree;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Program;
import futago.simulator.machine.Tool;
import futago.simulator.pacemaker.Pacemaker;
import futago.simulator.pacemaker.cib.Cib;
import futago.simulator.pacemaker.cib.Element;
import futago.simulator.pacemaker.cib.XmlReader;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Simulates cibadmin(8): queries the CIB or one section, and adds, replaces or deletes elements.
/// It works on the live CIB, or on the file in `CIB_file`.
record Cibadmin(Pacemaker pacemaker) {
  private static final String LETTERS = "QlDMRcEo:X:";
  private static final String NAMES =
      "query=Q delete=D modify=M replace=R allow-create=c empty=E scope=o xml-text=X";

  static Program program(Pacemaker pacemaker) {
    var cibadmin = new Cibadmin(pacemaker);
    Program onCluster = ClusterTool.program(pacemaker, LETTERS, NAMES, cibadmin::onCluster);
    Program onFile = ((Tool) Cibadmin::onFile).program();
    return call ->
        (call.environment("CIB_file").isEmpty() && !call.arguments().contains("--empty")
                ? onCluster
                : onFile)
            .run(call);
  }

  private int onCluster(Call call, Options options) {
    Optional<Integer> adminEpoch =
        options
            .value('X')
            .flatMap(XmlReader::read)
            .map(given -> given.attributes().get("admin_epoch"))
            .map(Integer::valueOf);
    if (options.has('M') && adminEpoch.isPresent()) {
      pacemaker.keptCib.change(
          "cibadmin", cib -> new Cib(adminEpoch.get(), cib.epoch(), cib.configuration()));
      return 0;
    }
    return run(
        call,
        options,
        pacemaker.cib().configuration(),
        this::whole,
        change -> pacemaker.keptCib.change("cibadmin", cib -> cib.change(change)));
  }

  private static int onFile(Call call) {
    Options options = Options.of(call, LETTERS, NAMES.split(" "));
    FileTree files = call.machine().files();
    if (options.has('E')) {
      call.out().print(inFile(Cib.empty().configuration()));
      return 0;
    }
    String path = call.path(call.environment("CIB_file"));
    Element there = read(files, path).orElseThrow(NotModelledException::new);
    return run(
        call,
        options,
        there,
        () -> there,
        change -> files.install(path, inFile(change.apply(there))));
  }

  /// Reads the configuration from a file. Empty if the file is missing or is not a CIB.
  static Optional<Element> read(FileTree files, String path) {
    return files.text(path).flatMap(XmlReader::read).flatMap(cib -> cib.first("configuration"));
  }

  /// Serializes a configuration as a CIB file.
  static String inFile(Element configuration) {
    return Element.of("cib validate-with=pacemaker-3.9 epoch=0")
        .plus(configuration)
        .plus(Element.of("status"))
        .text();
  }

  private interface Changer {
    void change(UnaryOperator<Element> change);
  }

  private static int run(
      Call call, Options options, Element there, Supplier<Element> whole, Changer changer) {
    Optional<String> scope = options.value('o');
    if (options.has('Q')) {
      Element asked =
          scope.map(name -> there.first(name).orElseGet(() -> Element.of(name))).orElseGet(whole);
      call.out().print(asked.text());
      return 0;
    }
    Element given =
        options.value('X').flatMap(XmlReader::read).orElseThrow(NotModelledException::new);
    if (options.has('D')) {
      changer.change(all -> all.without(given::is));
      return 0;
    }
    if (options.has('R')) {
      changer.change(all -> all.change(given, _ -> given));
      return 0;
    }
    Element section = Element.of(scope.orElseThrow(NotModelledException::new));
    Element put = given.is(section) ? given : section.plus(given);
    changer.change(all -> all.merged(Element.of("configuration").plus(put)));
    return 0;
  }

  /// The complete CIB. Its status section lists the online nodes but omits their operation history.
  private Element whole() {
    Cib cib = pacemaker.cib();
    boolean old = pacemaker.version.old();
    Element status = Element.of("status");
    for (String node : pacemaker.online()) {
      status =
          status.plus(
              Element.of(
                  "node_state id={} uname={} crmd=online join=member expected=member",
                  cib.nodeId(node),
                  node));
    }
    return Element.of(
            "cib crm_feature_set={} validate-with={} have-quorum={} dc-uuid={} admin_epoch={}"
                + " epoch={} num_updates=0 cib-last-written={}",
            old ? "3.0.1" : "3.16.1",
            old ? "pacemaker-1.0" : "pacemaker-3.9",
            pacemaker.quorate() ? 1 : 0,
            cib.nodeId(pacemaker.controllerName()),
            cib.adminEpoch(),
            cib.epoch(),
            ShownCluster.time(pacemaker.keptCib.lastChange().at()))
        .plus(cib.configuration())
        .plus(status);
  }
}
