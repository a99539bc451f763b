package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import futago.command.Template;
import futago.platform.DrbdTools;
import futago.platform.program.RecordProgram;
import futago.spec.ClusterSpec;
import java.util.Map;

/// The record of who has the current data, for [TwoHosts] whose switch is the witness. OpenSSH, the
/// keeper and the nodes' program are real. The switch has no accounts of its own, so the nodes log
/// in as root.
record SwitchRecord(TwoHosts hosts, ClusterSpec spec) {
  private static final String PROGRAM = "/usr/local/sbin/" + RecordProgram.SERVICE;

  private static final String START_KEEPER =
      """
      set -e; cd /mnt/record
      for key in host identity; do ssh-keygen -q -t ed25519 -N '' -f $key; done
      echo "restrict,command=\\"$PWD/keeper $PWD/record\\" $(cat identity.pub)" >authorized_keys
      echo "witness $(cat host.pub)" >known_hosts
      mkdir -p /run/sshd
      /usr/sbin/sshd -f /dev/null -h "$PWD/host" -o "AuthorizedKeysFile=$PWD/authorized_keys" \\
        -o PermitRootLogin=forced-commands-only -o PasswordAuthentication=no
      """;

  /// The stub of DRBD has no `/proc/drbd`.
  private static final String ADAPT =
      """
      set -e; cd %s
      sed -i 's/WITNESS_USER=.*/WITNESS_USER=root/' settings.sh
      sed -i 's,\\[ -e /proc/drbd \\],true,' drbd.sh
      install -D -m 600 -t %s /mnt/record/identity /mnt/record/known_hosts
      ln -s "$PWD/%s" %s
      """
          .formatted(
              RecordProgram.PARTS_DIRECTORY,
              RecordProgram.KEY_DIRECTORY,
              RecordProgram.MAIN,
              PROGRAM);

  void install() throws Exception {
    write(hosts.network(), "/mnt/record/keeper", Template.render("record/keeper.sh", Map.of()));
    hosts.network().sh(START_KEEPER);
    var program = new RecordProgram(spec);
    for (String name : hosts.on()) {
      KernelNode host = hosts.host(name);
      for (String part : RecordProgram.PARTS) {
        write(host, RecordProgram.PARTS_DIRECTORY + "/" + part, program.text(part));
      }
      write(host, DrbdTools.FUTAGO_FENCE_PEER, program.text("fence-peer.sh"));
      host.sh(ADAPT);
    }
  }

  private static void write(KernelNode node, String path, String text) throws Exception {
    KernelNode.Result result =
        node.run(
            Run.script("mkdir -p \"${1%/*}\" && cat >\"$1\" && chmod 755 \"$1\"", path)
                .withInput(new Content.Text(text)));
    assertThat(result.status()).as(result.output()).isZero();
  }

  void startOn(String host) throws Exception {
    hosts
        .host(host)
        .sh("setsid -f %s watch </dev/null >>/var/log/guard.log 2>&1".formatted(PROGRAM));
  }

  boolean namesBothNodes() throws Exception {
    return hosts.network().run(Run.asRoot("grep", "-qs", ",", "/mnt/record/record")).status() == 0;
  }
}
