package futago.report.bundle;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.reading.ClusterNodes;
import futago.engine.JournalReader;
import futago.engine.RunEvent;
import futago.local.FutagoVersion;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.report.ReportFile;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// What a bug report needs, as one English text that its sender can read first. No filter could
/// recognize row data, so the bundle takes free text only from sources that never see any.
public final class Bundle {
  public static final String FILE_NAME = "futago-bundle.txt";

  /// The run that failed is often followed by a few attempts to recover.
  private static final int RUNS = 5;

  private final ClusterSpec spec;
  private final Anonymizer anonymizer;
  private final StringBuilder text = new StringBuilder();

  private Bundle(ClusterSpec spec) {
    this.spec = spec;
    this.anonymizer = new Anonymizer(spec);
  }

  /// Collects the bundle. A host that is unreachable or only partly installed is no error.
  ///
  /// @param nodes the connections; empty to contact no host
  /// @param state Futago's state directory
  public static String collect(
      ClusterSpec spec, Optional<ClusterNodes> nodes, Path state, InstantSource clock)
      throws IOException, InterruptedException {
    var bundle = new Bundle(spec);
    bundle.addHeader(clock.instant());
    bundle.add("cluster.json", SpecSummary.of(spec));
    bundle.addRuns(state);
    if (nodes.isPresent()) {
      var cluster = new ClusterContext(spec, nodes.get(), clock, 1);
      ClusterStatus status = cluster.status();
      bundle.add("Status", StatusSummary.of(status, bundle.anonymizer));
      if (status.nodes().stream().allMatch(NodeReport::answered)) {
        bundle.add("Host inspection", bundle.inspect(cluster));
      }
      new HostDiagnostics(nodes.get(), bundle.anonymizer)
          .collect(spec.hosts())
          .forEach(bundle::add);
    }
    return bundle.text.toString();
  }

  private void addHeader(Instant now) {
    text.append("%s --bundle, %s\n".formatted(ReportFile.MARK, now));
    text.append(
        "%s, Java %s, %s %s\n"
            .formatted(
                FutagoVersion.text(),
                Runtime.version(),
                System.getProperty("os.name"),
                System.getProperty("os.arch")));
  }

  private void addRuns(Path state) throws IOException {
    var runs = new RecentRuns();
    for (Path file :
        JournalReader.all(state, spec.name()).reversed().stream().limit(RUNS).toList()) {
      String title = "Journal " + file.getFileName();
      try {
        List<RunEvent> run = JournalReader.read(file);
        if (runs.isOfEarlierCluster(run)) {
          return;
        }
        add(title, new JournalSummary(anonymizer).of(run));
      } catch (IOException damaged) {
        add(title, List.of("The journal cannot be read."));
      }
    }
  }

  /// Repeats what `apply` does before its first step, because a failure there leaves no journal.
  private List<String> inspect(ClusterContext cluster) throws InterruptedException {
    try {
      return List.of("Platform: " + Site.of(cluster).platform().name());
    } catch (PlanningException e) {
      // The other kinds can quote cluster.json, or a probe that has queried the database.
      boolean isPublic = e.kind() == PlanningException.Kind.UNSUPPORTED_HOST;
      return e.problems().stream()
          .map(isPublic ? anonymizer::publicMessage : anonymizer::message)
          .toList();
    } catch (RemoteException e) {
      return List.of(anonymizer.message(e.userMessage()));
    }
  }

  private void add(String title, List<String> lines) {
    text.append("\n== ").append(anonymizer.line(title)).append('\n');
    lines.stream()
        .flatMap(String::lines)
        .forEach(line -> text.append(anonymizer.line(line)).append('\n'));
  }
}
