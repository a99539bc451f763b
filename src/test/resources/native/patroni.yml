scope: pgha
name: {{name}}
restapi: {listen: "{{address}}:8008", connect_address: "{{address}}:8008"}
etcd3: {hosts: ["192.168.137.101:2379", "192.168.137.102:2379", "192.168.137.1:2379"]}
bootstrap:
  dcs: { {{timeouts}}, synchronous_mode: true, postgresql: {use_pg_rewind: true}}
  initdb: [{encoding: UTF8}, {locale: C}, data-checksums]
  pg_hba:
    - local all all trust
    - host replication replicator 192.168.137.0/24 scram-sha-256
    - host all all 192.168.137.0/24 scram-sha-256
postgresql:
  listen: "{{address}},127.0.0.1:5432"
  connect_address: "{{address}}:5432"
  data_dir: /var/lib/postgresql/patroni
  bin_dir: /usr/lib/postgresql/15/bin
  authentication:
    replication: {username: replicator, password: secret}
    superuser: {username: postgres, password: secret}
  parameters: {unix_socket_directories: /run/postgresql}
