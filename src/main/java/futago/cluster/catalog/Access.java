package futago.cluster.catalog;

import futago.text.Message;

/// What a login can do in a database that it can connect to.
public enum Access {
  OWNER("databases.access.owner"),
  /// It can change the rows of some tables.
  READ_WRITE("databases.access.read-write"),
  READ_ONLY("databases.access.read-only"),
  /// It can use no table.
  CONNECT("databases.access.connect"),
  /// The database could not be read.
  UNKNOWN("databases.access.unknown");

  private final String key;

  Access(String key) {
    this.key = key;
  }

  public Message describe() {
    return Message.of(key);
  }
}
