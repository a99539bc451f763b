#!/bin/sh
# Sets up the lab's third machine as a backup server and an alert inbox. It can be run again.
# Arguments: the inbox file, and the Debian release.
set -eu

install -d -o nosudo /srv/backups
# pgBackRest on Debian 12 cannot use SFTP, so it has to run on the server too.
if [ "$2" = bookworm ] && ! command -v pgbackrest >/dev/null; then
    apt-get -q update
    DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install pgbackrest
fi

touch "$1"
cat >/usr/local/bin/futago-lab-inbox <<'END'
#!/usr/bin/python3
"""Appends each webhook call to a file, as one line of JSON."""
import http.server, json, sys, time


class Inbox(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        alert = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        with open(sys.argv[1], "a") as inbox:
            print(json.dumps({**alert, "received": int(time.time())}), file=inbox)
        self.send_response(204)
        self.end_headers()


http.server.ThreadingHTTPServer(("", 8099), Inbox).serve_forever()
END
chmod 755 /usr/local/bin/futago-lab-inbox
cat >/etc/systemd/system/futago-lab-inbox.service <<END
[Unit]
Description=Alert inbox of the Futago practice lab

[Service]
ExecStart=/usr/local/bin/futago-lab-inbox $1
Restart=always

[Install]
WantedBy=multi-user.target
END
systemctl enable --now futago-lab-inbox.service
sync
