# Lockstep and a PostgreSQL on one machine. In the source folder:
#   docker build -t lockstep .
#   DATABASE_PASSWORD=... docker compose -f server-config/compose.yaml up -d
name: lockstep
services:
  lockstep:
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
      # there is no other node for clients to move to
      LOCKSTEP_STOP_DELAY_S: "0"
    # read docs/security.md before you open it to other machines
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
    shm_size: 256m
    volumes: ["data:/var/lib/postgresql"]
volumes:
  data: {}
