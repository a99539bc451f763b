package futago.cli.drill;

import futago.cli.ask.LoginPrompts;
import futago.cli.context.Cli;
import futago.cli.lab.LabOption;
import futago.cluster.client.RoleTarget;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.operation.build.PostgresPassword;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillLog;
import futago.operation.drill.PlugControl;
import futago.operation.drill.PowerControl;
import futago.operation.drill.PowerException;
import futago.practice.lab.Lab;
import futago.practice.lab.LabException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Runs drills on real hosts, or on the nodes of a practice lab, which Futago can power off and on.
///
/// @param lab the lab's name
record DrillSite(Cli cli, DrillSettings settings, Optional<String> lab, boolean acceptHostKeys) {
  int run(ClusterSpec spec, List<Drill> drills) throws Exception {
    Optional<Secret> given = PostgresPassword.given(cli.context().environment());
    Optional<PowerControl> power =
        lab.isPresent() ? Optional.of(new LabPowerControl(open(lab.get()))) : Optional.empty();
    try (ClusterNodes nodes = new LoginPrompts(cli, acceptHostKeys).connectOnDemand(spec)) {
      return new DrillConsole(
              cli,
              settings,
              DrillEnvironment.real(
                  spec,
                  nodes,
                  new RoleTarget(spec, nodes::get, List.of(RoleTarget.DIRECTLY), given),
                  power),
              settings.options(),
              Optional.of(new DrillLog(cli.context().stateDirectory(), spec.name())))
          .run(drills);
    }
  }

  private Lab open(String name) throws LabException {
    return Lab.named(
        name,
        LabOption.home(cli),
        message -> {
          if (!settings.json()) {
            cli.out(cli.texts().format(message));
          }
        });
  }

  private record LabPowerControl(Lab lab) implements PlugControl {
    @Override
    public Message description() {
      return Message.of("drill.power.lab", lab.settings().name());
    }

    @Override
    public void off(String node) throws PowerException, InterruptedException {
      try {
        lab.powerOff(node);
      } catch (LabException e) {
        throw failed(e);
      }
    }

    @Override
    public void on(String node) throws PowerException, InterruptedException {
      try {
        lab.powerOn(node);
      } catch (LabException e) {
        throw failed(e);
      }
    }

    @Override
    public void pullPlug(String node) throws PowerException, InterruptedException {
      try {
        lab.stopFenceDevice(node);
      } catch (LabException e) {
        throw failed(e);
      }
      off(node);
    }

    private static PowerException failed(LabException e) {
      return new PowerException(new Finding(e.userMessage(), e.remedy()), e);
    }
  }
}
