#!/bin/sh
# Starts a mail server on port 587 that appends every message to /var/mail/office.
set -eu
cat >/usr/local/bin/office-mail <<'END'
import socketserver


class Session(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 office\r\n")
        for line in self.rfile:
            if line.startswith(b"DATA"):
                self.wfile.write(b"354 ready\r\n")
                self.store()
            self.wfile.write(b"221 bye\r\n" if line.startswith(b"QUIT") else b"250 ok\r\n")

    def store(self):
        with open("/var/mail/office", "ab") as mailbox:
            for line in self.rfile:
                if line == b".\r\n":
                    return
                mailbox.write(line)


socketserver.ThreadingTCPServer(("", 587), Session).serve_forever()
END
touch /var/mail/office
systemctl is-active --quiet office-mail || systemd-run --unit office-mail python3 /usr/local/bin/office-mail
