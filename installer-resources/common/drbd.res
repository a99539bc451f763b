# Written by Futago, the same on both nodes. To undo: futago remove.
{{#waits}}
# The one difference: each node marks its own "on" section, so that its host name does not matter. Do not copy the file.
{{/waits}}
resource {{resource}} {
  protocol C;
  meta-disk internal;
{{#nine}}
  options {
    # Pacemaker alone decides who is Primary. By itself DRBD 9 would promote whoever mounts the device.
    auto-promote no;
  }
{{/nine}}
  disk {
    resync-rate {{resyncRate}};
    # 0: this rate holds. By itself DRBD would choose between 250 KiB and 100 MiB a second.
    c-plan-ahead 0;
{{#waits}}
    # The rate while clients use the disk. By default, it is 250 KiB a second.
    c-min-rate {{busyRate}};
{{^nine}}
    # A disk can keep its old contents after a discard, so this node has the blocks zeroed instead.
    discard-zeroes-if-aligned no;
{{/nine}}
{{/waits}}
{{#nine}}
  }
  net {
{{/nine}}
    # A node whose data are old cannot take over: see handlers.
{{^waits}}
    fencing resource-only;
{{/waits}}
{{#waits}}
    # Until it is settled which node goes on, nothing is written.
    fencing resource-and-stonith;
{{/waits}}
{{^nine}}
  }
  net {
{{/nine}}
{{#waits}}
    # A silent node is given up after about {{pause}} s, as in Corosync.
    ping-int {{pingInterval}};
    timeout {{timeout}};
{{#longPause}}
    ping-timeout {{pingTimeout}};
    ko-count {{koCount}};
    socket-check-timeout 5;
{{/longPause}}
    # For "drbdadm verify", which futago-storage runs every month.
    verify-alg sha256;
    # With the default of 2048, DRBD 8.4 resynchronizes at most 40 MiB a second.
    max-buffers {{maxBuffers}};
{{/waits}}
    # Whoever calls has to prove that it knows the secret. Its line, from {{key}}, follows this one.
    cram-hmac-alg sha256;
    # Both sides may have changes of their own. Only where one has none is that settled without a person.
    after-sb-0pri discard-zero-changes;
    after-sb-1pri disconnect;
    after-sb-2pri disconnect;
  }
  handlers {
    # Forbids Pacemaker to promote the node that misses writes, and allows it again once it has them.
    fence-peer "{{fencePeer}}";
{{^nine}}
    after-resync-target "{{unfencePeer}}";
{{/nine}}
{{#callsUnfence}}
    unfence-peer "{{unfencePeer}}";
{{/callsUnfence}}
{{#waits}}
    # Until a person has chosen, futago-reconnect leaves the two apart.
    split-brain "touch /run/futago-split-brain";
    # Forbids a resynchronization with a disk that has gone back in time.
    before-resync-source "/usr/local/sbin/futago-rollback before-resync-source";
    before-resync-target "/usr/local/sbin/futago-rollback before-resync-target";
{{/waits}}
  }
{{#nodes}}
  on {{name}} {
{{#nine}}
    node-id {{id}};
{{/nine}}
    device {{device}};
    disk {{disk}};
    address {{address}}:{{port}};
  }
{{/nodes}}
}
