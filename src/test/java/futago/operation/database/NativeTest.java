package futago.operation.database;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// Gives each test its own [NativeCluster]. `-Dfutago.postgresql=VERSION` selects the server.
@Tag("backups")
public abstract class NativeTest {
  /// A name with everything that needs quoting somewhere.
  protected static final String ODD = "経理 O'Neil \"Q&A\" a=b;%20\\ :x {1}";

  @TempDir protected Path home;

  protected NativeCluster cluster;

  @BeforeEach
  final void startCluster() throws Exception {
    cluster = new NativeCluster(home, System.getProperty("futago.postgresql", "15"));
  }

  @AfterEach
  final void stopCluster() throws Exception {
    cluster.close();
  }
}
