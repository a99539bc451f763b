package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TunnelUseTest {
  private static ClusterSpec read(String drbdFields, boolean ownLink) throws InvalidSpecException {
    String link =
        ownLink ? ", \"replication\": {\"address\": \"10.0.0.%d\", \"interface\": \"eth1\"}" : "";
    return SpecReader.parse(
        """
        {"name": "pgha",
         "nodes": [{"name": "alice", "address": "192.168.137.101", "interface": "eth0"%s},
                   {"name": "bob", "address": "192.168.137.102", "interface": "eth0"%s}],
         "virtualIp": {"address": "192.168.137.201"},
         "drbd": {%s "disk": {"device": "/dev/sdb"}},
         "postgresql": {"version": "17"}}
        """
            .formatted(link.formatted(1), link.formatted(2), drbdFields));
  }

  @ParameterizedTest
  @CsvSource({
    "auto, false, 169.254.255.2",
    "auto, true, 10.0.0.2",
    "always, true, 169.254.255.2",
    "never, false, 192.168.137.102"
  })
  void decidesTheAddressThatDrbdUses(String word, boolean ownLink, String address)
      throws Exception {
    ClusterSpec spec = read("\"tunnel\": \"%s\",".formatted(word), ownLink);

    assertThat(spec.drbdAddress(spec.secondNode())).isEqualTo(address);
    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
    assertThat(FieldAssembly.of(SpecFields.of(spec)).drbd()).isEqualTo(spec.drbd());
  }

  @Test
  void aStoredFileWithoutTheFieldKeepsItsMeaning() throws Exception {
    ClusterSpec spec = read("", false);

    assertThat(spec.usesTunnel()).isFalse();
    assertThat(SpecFields.of(spec)).doesNotContainKey("drbd.tunnel");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "tunnel": "wireguard",           | drbd.tunnel
          "tunnel": "auto", "port": 5405,  | drbd.port
          """)
  void namesTheFieldThatIsWrong(String fields, String path) {
    assertThatExceptionOfType(InvalidSpecException.class)
        .isThrownBy(() -> read(fields, false))
        .satisfies(e -> assertThat(e.problems()).extracting(Problem::path).containsExactly(path));
  }
}
