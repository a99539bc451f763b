package futago.cluster.catalog;

import futago.text.Message;

/// How the rows of a restored table differ from those that its original has now.
///
/// @param hasKey if not, a changed row counts as missing
/// @param missing the restored rows whose key the original lacks
/// @param different the restored rows that have other values in the original
public record Comparison(
    boolean hasKey, long restored, long current, long missing, long different) {

  /// Whether the original has every restored row unchanged.
  public boolean addsNothing() {
    return missing == 0 && different == 0;
  }

  public Message describe(TablePair tables) {
    Message rows = describeRows(tables);
    return tables
        .lostColumns()
        .map(lost -> Message.of("databases.sentences", rows, lost))
        .orElse(rows);
  }

  private Message describeRows(TablePair tables) {
    return hasKey
        ? Message.of(
            "databases.compared",
            tables.copy().name(),
            restored,
            tables.original(),
            current,
            missing,
            different)
        : Message.of(
            "databases.compared.no-key",
            tables.copy().name(),
            restored,
            tables.original(),
            current,
            missing);
  }
}
