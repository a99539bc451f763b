package futago.cli.database;

import futago.cli.ask.LoginPrompts;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationRunner;
import futago.cluster.catalog.ActiveServer;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.sql.QueryException;
import futago.slide.TerminalTable;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.text.TerminalText;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/// Prints what a command has read from PostgreSQL. Names can contain any character.
record Listing(Cli cli) {

  @FunctionalInterface
  interface Reader {
    void print(ActiveServer server, Listing listing) throws Exception;
  }

  /// Connects to the active node, and returns the exit status.
  static int read(Cli cli, SpecFile file, boolean acceptHostKeys, Reader reader) throws Exception {
    ClusterSpec spec = file.read(cli);
    try (ClusterNodes nodes = new LoginPrompts(cli, acceptHostKeys).connectOnDemand(spec)) {
      reader.print(ActiveServer.find(spec, nodes, Optional.empty()), new Listing(cli));
      return ExitStatus.DONE;
    } catch (QueryException e) {
      throw OperationRunner.failure(
          ExitStatus.FAILED, Finding.of("databases.unreadable", e.getMessage()));
    }
  }

  void json(Object value) {
    cli.out(
        TerminalText.json(
            JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value)));
  }

  void line(Message message) {
    cli.out(cli.texts().format(message));
  }

  /// @param heads the message keys of the headings
  /// @param rows the cells, which are messages or plain values
  void table(List<String> heads, List<List<Object>> rows, Integer... numericColumns) {
    TerminalTable.lines(
            heads.stream().map(cli::text).toList(),
            rows.stream().map(row -> row.stream().map(this::cell).toList()).toList(),
            List.of(numericColumns)::contains)
        .forEach(cli::out);
  }

  private String cell(Object value) {
    return TerminalText.clean(
        value instanceof Message message ? cli.texts().format(message) : value.toString());
  }
}
