package futago.simulator.host.postgresql;

import futago.simulator.host.Release;
import futago.simulator.host.Request;
import futago.simulator.host.disk.FileUsers;
import futago.simulator.machine.Database;
import futago.simulator.machine.InstalledPackages;
import futago.simulator.machine.Machine;
import futago.simulator.machine.MachineServices;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;

/// Defines what the PostgreSQL packages install.
public final class Postgresql {
  private static final Map<String, Request.Deed> CLIENTS =
      Map.of(
          "psql", ClientPrograms::psql,
          "pg_isready", ClientPrograms::isReady,
          "pg_dumpall", ClientPrograms::dumpAll);

  private Postgresql() {}

  /// Registers the contents of the PostgreSQL packages on a host.
  public static void follow(Machine machine, Release release) {
    var servers = new Servers(machine);
    machine.give(Servers.class, servers);
    machine.give(Database.class, servers);
    machine.give(FileUsers.class, servers);
    machine.onPower(_ -> servers.running.forEach(Server::panic));
    InstalledPackages packages = machine.part(InstalledPackages.class);
    if (release.hasRpm()) {
      PostgresVersion version =
          release.isCentos() ? PostgresVersion.PGDG_9_3 : PostgresVersion.PGDG_18;
      String name = "postgresql" + version.major().replace(".", "");
      packages.brings(name, _ -> clients(machine, version));
      packages.brings(name + "-server", _ -> pgdgServer(machine, version));
      return;
    }
    packages.brings("postgresql-common", Postgresql::debianCommon);
    for (String major : List.of("15", "16", "17")) {
      PostgresVersion version = PostgresVersion.debian(major);
      packages.brings("postgresql-client-" + major, _ -> clients(machine, version));
      packages.brings("postgresql-" + major, _ -> debianServer(machine, version));
    }
  }

  private static void clients(Machine machine, PostgresVersion version) {
    CLIENTS.forEach((name, deed) -> {
      String options = "XAtqwh:p:U:d:c:v:";
      Request.install(machine, name, options, deed);
      Request.install(machine, version.programs() + "/" + name, options, deed);
    });
  }

  private static void server(Machine machine, PostgresVersion version) {
    machine.part(Servers.class).versions.put(version.major(), version);
    Request.install(
        machine,
        version.programs() + "/initdb",
        "A:L:D:E:kl:P:p:i:m: auth-host=A auth-local=L locale=l pwfile=P locale-provider=p"
            + " icu-locale=i lc-messages=m",
        request -> ServerPrograms.initdb(request, version));
    Request.install(machine, version.programs() + "/pg_ctl", "D:wt:m:l:", ServerPrograms::control);
    Request.install(
        machine, version.programs() + "/postgres", "D:C:c:F: config-file=F", Configuration::show);
  }

  private static void pgdgServer(Machine machine, PostgresVersion version) {
    server(machine, version);
    String name = "postgresql-" + version.major();
    String data = "/var/lib/pgsql/" + version.major() + "/data";
    machine
        .part(MachineServices.class)
        .define(name, new PostgresqlService(machine, name, data), false);
  }

  private static void debianCommon(Machine machine) {
    Request.install(machine, "pg_lsclusters", "h", DebianCluster::list);
    Request.install(machine, "pg_ctlcluster", "", DebianCluster::control);
    Request.install(machine, "pg_dropcluster", "s stop=s", DebianCluster::drop);
    machine
        .part(MachineServices.class)
        .define("postgresql", new PostgresqlService(machine, "postgresql", ""), true);
  }

  /// Installs the server, then creates and starts the cluster `main` unless `createcluster.conf`
  /// disables that.
  private static void debianServer(Machine machine, PostgresVersion version) {
    server(machine, version);
    String settings = machine.files().text("/etc/postgresql-common/createcluster.conf").orElse("");
    if (settings.matches("(?s)(.*\n)?\\s*create_main_cluster\\s*=\\s*'?false'?.*")) {
      return;
    }
    try {
      var cluster = new DebianCluster(machine, version.major(), "main");
      cluster.make(version);
      cluster.start();
    } catch (FileSystemException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
