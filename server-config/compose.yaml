# Lockstep and a PostgreSQL on one machine. In the source folder:
#   DATABASE_PASSWORD=... APP_PASSWORD=... docker compose -f server-config/compose.yaml up -d --build
# Your application then connects to jdbc:postgresql://localhost:16632/lockstep as the role app (docs/production.md).
name: lockstep
services:
  lockstep:
    build: ..
    image: lockstep
    pull_policy: never
    restart: unless-stopped
    depends_on:
      database: {condition: service_healthy}
    environment:
      LOCKSTEP_PG_HOST: database
      LOCKSTEP_PG_DATABASE: lockstep
      LOCKSTEP_PG_USER: lockstep
      LOCKSTEP_PG_PASSWORD: ${DATABASE_PASSWORD:?choose a password}
      # every caller is an administrator, so the port is published on loopback only
      JWT_ENABLED: "false"
      # there is no other node for clients to move to
      LOCKSTEP_STOP_DELAY_S: "0"
      # As it is, every message is kept for ever (docs/storage.md). With the next setting, new queues delete a message that is
      # 7 days old once every group has settled it, and a failed message waits 1 second, doubling up to 1 minute, for its retry.
      # Set it before your application creates its queues. Java and Spring consumers have their own back-off (docs/retries.md).
      # LOCKSTEP_QUEUE_DEFAULTS: '{"retentionEnabled":true,"completedRetentionSeconds":604800,"retryBackoff":{"initialMs":1000,"maxMs":60000}}'
      # This one deletes dead letters 30 days after their failure, also those that exist already.
      # LOCKSTEP_DEAD_LETTER_RETENTION_S: "2592000"
    # require tokens before you open it to other machines (docs/security.md)
    ports: ["127.0.0.1:6632:6632"]
    mem_limit: 1536m
    read_only: true
    # the library for zstd is loaded from here
    tmpfs: ["/tmp:exec"]
    stop_grace_period: 70s
  database:
    image: postgres:18
    restart: unless-stopped
    environment:
      POSTGRES_USER: lockstep
      POSTGRES_PASSWORD: ${DATABASE_PASSWORD:?choose a password}
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=lockstep]
      interval: 5s
      retries: 24
    ports: ["127.0.0.1:${DATABASE_PORT:-16632}:5432"]
    shm_size: 256m
    volumes: ["data:/var/lib/postgresql"]
    # runs only for a new volume; for an existing one, see docs/upgrading.md
    configs: [{source: application-schema, target: /docker-entrypoint-initdb.d/application-schema.sql}]
  # Runs at each "up", and exits. It waits for Lockstep, which creates the functions that it grants.
  app-role:
    image: postgres:18
    depends_on:
      lockstep: {condition: service_healthy}
    environment:
      PGHOST: database
      PGDATABASE: lockstep
      PGUSER: lockstep
      PGPASSWORD: ${DATABASE_PASSWORD:?choose a password}
      APP_PASSWORD: ${APP_PASSWORD:-}
    command:
      - sh
      - -c
      - |
        psql --set=ON_ERROR_STOP=1 --single-transaction --file=- <<'END'
        \set password ''
        \getenv password APP_PASSWORD
        select :'password' = '' as has_no_password, to_regrole('app') is null as is_new \gset
        \if :has_no_password
          \echo APP_PASSWORD is not set, so the role app is neither created nor changed.
          \quit
        \endif
        \if :is_new
          create role app login;
        \endif
        alter role app password :'password';
        create schema if not exists authorization app;
        grant usage on schema lockstep to app;
        grant execute on function lockstep.push, lockstep.ack, lockstep.set_timer, lockstep.cancel_timer to app;
        END
configs:
  # for the tables of applications that run on Lockstep's server
  application-schema:
    content: |
      create schema shop authorization lockstep;
      alter role lockstep set search_path = shop, public;
volumes:
  data: {}
