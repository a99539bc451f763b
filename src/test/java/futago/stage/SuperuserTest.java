package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import futago.command.WriteFile;
import futago.platform.PostgresqlScripts;
import futago.platform.Superuser;
import futago.platform.program.StorageProgram;
import futago.stage.pacemaker.HealthFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Futago's superuser connections to a real PostgreSQL whose users have changed its settings.
@Tag("backups")
class SuperuserTest {
  private static final String PROGRAMS = "/usr/lib/postgresql/15/bin";

  private final PlanInput input = StageFixture.input();
  private final String data = input.dataDirectory();
  private IsolatedHost host;

  @BeforeEach
  void startServer() throws IOException {
    host = new IsolatedHost();
    host.script("install -d -o postgres \"$1\"", data);
    host.output(Run.as("postgres", PROGRAMS + "/initdb", "--no-sync", "-E", "UTF8", data));
    host.output(Run.as("postgres", PROGRAMS + "/pg_ctl", "start", "-D", data, "-l", data + "/log"));
  }

  @AfterEach
  void stopServer() throws IOException {
    host.close();
  }

  @Test
  void aUsersFunctionDoesNotReplaceABuiltInOne() {
    sql(
        """
        CREATE ROLE clerk; GRANT CREATE ON SCHEMA public TO clerk; CREATE TABLE calls (caller name);
        SET ROLE clerk;
        CREATE FUNCTION to_jsonb(pg_hba_file_rules) RETURNS jsonb LANGUAGE sql
          AS 'INSERT INTO public.calls VALUES (current_user) RETURNING NULL::jsonb'
        """);

    assertThat(serverScript(PostgresqlScripts.part("inspect"), "192.0.2.1"))
        .contains("rule|")
        .endsWith("end");

    assertThat(sql("TABLE calls")).isEmpty();
  }

  @Test
  void everyProgramConnectsWhateverTheRoleAndTheDatabaseHaveSet() {
    sql(
        """
        CREATE ROLE clerk; CREATE TABLE ddl_log (tag text);
        CREATE FUNCTION log_ddl() RETURNS event_trigger LANGUAGE plpgsql
          AS 'BEGIN INSERT INTO ddl_log VALUES (tg_tag); END';
        CREATE EVENT TRIGGER log_ddl ON ddl_command_end EXECUTE FUNCTION log_ddl();
        ALTER DATABASE postgres SET local_preload_libraries = missing;
        ALTER DATABASE postgres SET client_encoding = LATIN1;
        ALTER DATABASE postgres SET default_transaction_read_only = on;
        ALTER ROLE postgres SET role = clerk;
        ALTER ROLE postgres SET statement_timeout = 1;
        ALTER ROLE postgres SET idle_session_timeout = 1;
        ALTER ROLE postgres SET idle_in_transaction_session_timeout = 1
        """);
    String query = "SELECT current_user || chr(21452) || pg_sleep(0.05)";
    String answer = "postgres双";

    Run psql = Superuser.psql(input.spec(), "psql", "-Atq", "-v", "ON_ERROR_STOP=1");
    String session = "BEGIN;\n\\! sleep 0.1\nCREATE TABLE public.t ();\nCOMMIT;\n\\! sleep 0.1\n";
    assertThat(host.output(psql.withInput(new Content.Text(session + query)))).isEqualTo(answer);
    assertThat(serverScript("query \"$1\"", query)).isEqualTo(answer);

    var storage = new StorageProgram(input.spec(), input.platform());
    String functions =
        storage.text("cluster.sh") + storage.text("settings.sh") + storage.text("common.sh");
    assertThat(bash(functions + "query 60 postgres \"$1\"", query)).isEqualTo(answer);

    for (WriteFile file : new HealthFiles(input.spec(), PROGRAMS + "/psql").files()) {
      install(file.path(), ((Content.Text) file.content()).text());
    }
    assertThat(
            bash(
                "cd /mnt; . ./settings.sh; . ./superuser.sh; . ./role.sh; as_superuser <<<$1",
                query))
        .contains(answer);
  }

  @Test
  void theConfigurationIsReportedWithoutTheSessionsOwnSettings() {
    sql("ALTER SYSTEM SET statement_timeout = '90s'");
    sql("SELECT pg_reload_conf()");

    assertThat(
            serverScript(PostgresqlScripts.part("inspect"), "192.0.2.1", "statement_timeout=60s"))
        .contains("shown|statement_timeout|90s");
  }

  private String sql(String statements) {
    return host.output(Run.as("postgres", PROGRAMS + "/psql", "-XAtq", "-c", statements));
  }

  private String serverScript(String commands, String... arguments) {
    var all = new ArrayList<>(List.of(PROGRAMS, data));
    all.addAll(List.of(arguments));
    return host.output(Run.script(PostgresqlScripts.withErrorCheck(commands), all).as("postgres"));
  }

  private String bash(String script, String argument) {
    return host.output(Run.asRoot("bash", "-c", script, "test", argument));
  }

  private void install(String path, String text) {
    host.output(
        Run.script("umask 022; cat >\"/mnt/${1##*/}\"", path).withInput(new Content.Text(text)));
  }
}
