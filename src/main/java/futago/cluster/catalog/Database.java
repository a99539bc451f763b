package futago.cluster.catalog;

import com.fasterxml.jackson.annotation.JsonIgnore;
import futago.cluster.health.StorageMessages;
import futago.text.Message;

/// A database of the cluster.
///
/// @param isOpen whether every login can connect, including those that are added later
/// @param sessions the number of connections over the network
public record Database(
    String name,
    String owner,
    long bytes,
    String encoding,
    boolean allowsConnections,
    boolean isOpen,
    int sessions) {

  /// Whether it is one of PostgreSQL's two templates.
  @JsonIgnore
  public boolean isBuiltInTemplate() {
    return name.equals("template0") || name.equals("template1");
  }

  public Message size() {
    return StorageMessages.size(bytes);
  }
}
