package futago.endtoend;

import static futago.endtoend.QuorumHosts.MANAGED;
import static futago.endtoend.QuorumHosts.UNMANAGED;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The steps that give the nodes access to the record, with the real OpenSSH.
@Tag("tools")
@Timeout(180)
class RecordEnrollmentTest {
  private static final String SHOW = "bash /usr/local/lib/futago-record/futago-record.sh show";
  private static final String KEYS = "/var/lib/futago-keeper/.ssh/authorized_keys";

  private QuorumHosts hosts;

  @BeforeEach
  void startHosts() throws Exception {
    hosts = new QuorumHosts();
    hosts.startSshServer();
  }

  @AfterEach
  void stopHosts() throws Exception {
    hosts.close();
  }

  private void assertEnrolled(String fields) throws Exception {
    assertThat(hosts.enroll("pgha", fields)).isEqualTo("done");
    assertThat(hosts.alice.sh(SHOW)).contains("epoch 0");
    assertThat(hosts.bob.sh(SHOW)).contains("epoch 0");
  }

  private static String publicKey(KernelNode node) throws Exception {
    return node.sh("cat /etc/futago-record/identity.pub").strip();
  }

  @Test
  void aNewKeyRevokesTheOldOneAndOtherClustersStay() throws Exception {
    assertThat(hosts.enroll("pgha-2", MANAGED)).isEqualTo("done");
    String ofOther = hosts.witness.sh("cat " + KEYS);
    assertEnrolled(MANAGED);
    String written = hosts.witness.sh("stat -c %y " + KEYS);
    assertEnrolled(MANAGED);
    assertThat(hosts.witness.sh("stat -c %y " + KEYS)).isEqualTo(written);

    hosts.bob.sh("rm /etc/futago-record/identity");
    assertEnrolled(MANAGED);
    assertThat(hosts.witness.sh("grep '/pgha\"' " + KEYS + " | cut -d ' ' -f 3-").lines())
        .containsExactly(publicKey(hosts.alice), publicKey(hosts.bob));
    assertThat(
            hosts.witness.sh(
                "runuser -u futago-record -- find /var/lib/futago-keeper /usr/local/lib -writable"))
        .contains("/records/pgha\n")
        .matches("(/var/lib/futago-keeper/records.*\n)+");

    assertThat(hosts.leave("pgha")).isEqualTo("done");
    assertThat(hosts.witness.sh("cat " + KEYS)).isEqualTo(ofOther);
    assertThat(hosts.leave("pgha-2")).isEqualTo("done");
    hosts.witness.sh("! id futago-record && ! ls -d /var/lib/futago-* && ! ls -d /usr/local/lib/*");
  }

  @Test
  void oneRunRepairsAReinstalledWitness() throws Exception {
    assertEnrolled(MANAGED);
    hosts.witness.sh("userdel --force futago-record; rm -r /var/lib/futago* /usr/local/lib/*");
    hosts.startSshServer();
    hosts.alice.sh("ssh -S /run/futago-record/ssh -O exit witness");
    hosts.bob.sh("ssh -S /run/futago-record/ssh -O exit witness");

    assertEnrolled(MANAGED);
  }

  @Test
  void withoutALoginTheRunStopsUntilTheAdministratorHasRunTheScript() throws Exception {
    String script = "/etc/futago-record/enroll-on-witness.sh";
    assertThat(hosts.enroll("pgha", UNMANAGED))
        .startsWith("refused: ")
        .contains("witness.ssh", script, "Permission denied");

    Run asAdministrator =
        Run.asRoot("sh").withInput(new Content.Text(hosts.bob.sh("cat " + script)));
    KernelNode.Result result = hosts.witness.run(asAdministrator);

    assertThat(result.status()).as(result.output()).isZero();
    assertEnrolled(UNMANAGED);
  }
}
