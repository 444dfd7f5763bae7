# etcd for Patroni (docs/high-availability.md). Put in the machine's name for db1, except in initial-cluster.
name: db1
data-dir: /var/lib/etcd
listen-client-urls: http://0.0.0.0:2379
listen-peer-urls: http://0.0.0.0:2380
advertise-client-urls: http://db1:2379
initial-advertise-peer-urls: http://db1:2380
initial-cluster: db1=http://db1:2380,db2=http://db2:2380,db3=http://db3:2380
enable-grpc-gateway: true    # Patroni needs it, and etcd 3.4 turns it off if it has a configuration file
