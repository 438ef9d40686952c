# Patroni for Justonce: see ../run/availability.md. Change what is marked on each machine; the rest is the same on all.
scope: justonce
name: db1  # this machine

restapi:
  listen: db1:8008  # this machine
  connect_address: db1:8008  # this machine
  authentication:
    username: patroni
    password: API_PASSWORD

# Use Patroni 4. With etcd3, Patroni 3.0.2 lets a primary that hung take the leader key back from its successor, whose
# confirmed commits are then rewound; 3.0.3 has fixed that. If you must stay on 3.0.2, rename this section to etcd, set
# ETCD_ENABLE_V2=true (etcd 3.6 has dropped it), and check after `patronictl resume` that both standbys are synchronous.
etcd3:
  hosts: db1:2379,db2:2379,db3:2379

# Read once, when the cluster is created. Change it later with `patronictl edit-config`.
bootstrap:
  dcs:
    # A standby takes over this many seconds after the primary's last sign of life.
    ttl: 20
    loop_wait: 3
    retry_timeout: 8
    # The same if only PostgreSQL has crashed, and is not back by then.
    primary_start_timeout: 20
    # A commit is confirmed only once the standbys have it.
    synchronous_mode: true
    # Both, while both run: then the one that has received more takes over, and the other can follow it at once.
    # With 1, the other may be ahead, and no commit is confirmed until it has been rewound.
    synchronous_node_count: 2
    # Without a standby, commits wait. Otherwise Patroni would go on asynchronously.
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      parameters:
        # Above justonce.db.pool.size × nodes.
        max_connections: 200
        # A standby that stays away must not fill the primary's disk.
        max_slot_wal_keep_size: 16GB
  initdb:
    - encoding: UTF8
    - data-checksums

postgresql:
  listen: db1:5432  # this machine
  connect_address: db1:5432  # this machine
  data_dir: /var/lib/postgresql/justonce
  bin_dir: /usr/lib/postgresql/17/bin
  pgpass: /var/lib/postgresql/patroni.pgpass
  authentication:
    superuser:
      username: postgres
      password: POSTGRES_PASSWORD
    replication:
      username: replicator
      password: REPLICATOR_PASSWORD
  # samenet is each network that this machine is in. Add lines for nodes in other networks.
  pg_hba:
    - local all postgres peer
    - host all postgres,justonce samenet scram-sha-256
    - host replication postgres,replicator samenet scram-sha-256

# Resets the primary's machine if Patroni hangs or dies there, before a standby takes over.
watchdog:
  mode: required
