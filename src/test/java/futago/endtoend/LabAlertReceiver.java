package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import tools.jackson.databind.json.JsonMapper;

/// Uses the lab's third machine to receive alerts. It runs nginx and a Postfix that requires TLS
/// and a password.
record LabAlertReceiver(LabCluster cluster) {
  static final String PASSWORD = "post canary \"Pa55\\' $HOME";
  static final String HOOK = "http://192.168.137.9/hook/canary-T0";

  private static final String SET_UP =
      """
      set -e
      [ ! -e /srv/post.crt ] || exit 0
      apt-get -q update
      DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install postfix sasl2-bin libsasl2-modules nginx-light openssl
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=post -addext subjectAltName=IP:192.168.137.9 -keyout /srv/post.key -out /srv/post.new
      postconf -e myhostname=post.test mydestination=post.test home_mailbox=Maildir/ mailbox_command= inet_protocols=ipv4 \\
        inet_interfaces=all smtpd_peername_lookup=no smtpd_tls_cert_file=/srv/post.crt smtpd_tls_key_file=/srv/post.key \\
        smtpd_tls_security_level=encrypt smtpd_sasl_auth_enable=yes smtpd_sasl_local_domain=post.test \\
        smtpd_sasl_security_options=noanonymous smtpd_client_restrictions=permit_sasl_authenticated,reject cyrus_sasl_config_path=/etc/postfix/sasl
      postconf -F smtp/inet/chroot=n
      echo 'mech_list: PLAIN LOGIN' >/etc/postfix/sasl/smtpd.conf
      printf %s SECRET | saslpasswd2 -p -c -u post.test futago
      chmod 644 /etc/sasldb2
      cat >/etc/nginx/sites-enabled/default <<'END'
      log_format body escape=none '$request_body';
      server { listen 80;
        location = /hook/canary-T0 { access_log /var/log/nginx/hook.log body; proxy_pass http://127.0.0.1/taken; }
        location = /alive/canary-T1 { access_log /var/log/nginx/alive.log; return 200; }
        location = /taken { return 200; } }
      END
      mv /srv/post.new /srv/post.crt
      systemctl restart nginx postfix
      """;

  void setUp() throws Exception {
    cluster.runOrFail("witness", SET_UP.replace("SECRET", Shell.quote(PASSWORD)));
    cluster.runOnBothOrFail(
        "dpkg -s ca-certificates >/dev/null || apt-get -qy install ca-certificates; echo '%s' >/usr/local/share/ca-certificates/post.crt && update-ca-certificates"
            .formatted(cluster.on("witness", "cat /srv/post.crt")));
  }

  /// Deletes all received emails and webhook requests.
  void empty() throws Exception {
    cluster.runOrFail("witness", "rm -f ~nosudo/Maildir/new/*; : >/var/log/nginx/hook.log");
  }

  /// Returns the bodies of the received emails, oldest first.
  List<String> mails() throws Exception {
    var texts = new ArrayList<String>();
    String all =
        cluster.on(
            "witness",
            "for mail in $(ls -tr ~nosudo/Maildir/new/* 2>/dev/null); do cat $mail; echo"
                + " END-OF-MAIL; done");
    for (String mail : all.split("END-OF-MAIL\\s*", -1)) {
      if (!mail.isBlank()) {
        var read =
            new MimeMessage(
                Session.getInstance(new Properties()),
                new ByteArrayInputStream(mail.getBytes(StandardCharsets.UTF_8)));
        texts.add(read.getContent().toString().replace("\r", "").strip());
        assertThat(read.getSubject())
            .isEqualTo(
                "pgha: "
                    + texts
                        .getLast()
                        .lines()
                        .findFirst()
                        .orElseThrow()
                        .replaceFirst("(?<=^.{194}).*", ""));
      }
    }
    return texts;
  }

  /// Returns the texts that the webhook has received.
  List<String> webhookMessages() throws Exception {
    return cluster
        .on("witness", "cat /var/log/nginx/hook.log")
        .lines()
        .map(line -> new JsonMapper().readTree(line).get("text").asString())
        .toList();
  }
}
