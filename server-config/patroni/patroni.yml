# PostgreSQL with a synchronous standby (docs/high-availability.md). Put in the machine's name for db1, except in hosts.
scope: lockstep
name: db1
restapi:
  listen: 0.0.0.0:8008
  connect_address: db1:8008
etcd3:
  hosts: db1:2379,db2:2379,db3:2379
bootstrap:
  dcs:
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      parameters:
        max_connections: 200    # more than LOCKSTEP_POOL_MAX times the number of nodes
  initdb:
    - encoding: UTF8
    - data-checksums
postgresql:
  listen: 0.0.0.0:5432
  connect_address: db1:5432
  data_dir: /var/lib/postgresql/lockstep
  bin_dir: /usr/lib/postgresql/18/bin
  pg_hba:
    - local all all scram-sha-256
    - host all all 0.0.0.0/0 scram-sha-256
    - host replication replicator 0.0.0.0/0 scram-sha-256
  authentication:
    superuser:
      username: postgres
      password: change-me-1
    replication:
      username: replicator
      password: change-me-2
watchdog:
  mode: automatic
