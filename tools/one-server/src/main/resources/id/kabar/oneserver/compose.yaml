# Kabar on one server: docs/guides/one-server.md
# `kabar upgrade` replaces this file. Put settings into order-service.env and notification-service.env, and other changes into
# compose.override.yaml. Apply either with: docker compose up -d --wait
name: ${COMPOSE_PROJECT_NAME:?is missing from .env}

x-build: &build
  context: ${KABAR_RELEASE:?is missing from .env}
  args: [AOT_TRAINING]

# Each check starts a process and makes Docker rewrite the container's state, which would be most of an idle server's load.
# Docker restarts nothing because of the result. A starting container is still checked every few seconds.
x-healthcheck: &healthcheck {interval: 5m, retries: 2, timeout: 30s, start_period: 600s, start_interval: 3s}

# The memory limits add up to 3 GB, without host-link.
services:
  orders-db:
    extends: {file: compose.base.yaml, service: orders-db}
    healthcheck: *healthcheck
    environment:
      POSTGRES_PASSWORD: &postgres-password ${POSTGRES_PASSWORD:?is missing from .env}
      ORDER_SERVICE_PASSWORD: &order-service-password ${ORDER_SERVICE_PASSWORD:?is missing from .env}
      OUTBOX_RELAY_PASSWORD: &outbox-relay-password ${OUTBOX_RELAY_PASSWORD:?is missing from .env}
    networks: [orders]
    mem_limit: 384m

  notifications-db:
    extends: {file: compose.base.yaml, service: notifications-db}
    healthcheck: *healthcheck
    environment:
      POSTGRES_PASSWORD: *postgres-password
      NOTIFICATION_SERVICE_PASSWORD: &notification-service-password ${NOTIFICATION_SERVICE_PASSWORD:?is missing from .env}
    networks: [notifications]

  kafka:
    extends: {file: compose.base.yaml, service: kafka}
    healthcheck: *healthcheck
    environment:
      KAFKA_HEAP_OPTS: -Xms64m -Xmx384m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:TrimNativeHeapInterval=60000
      KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1 # no replica holds an acknowledged event after a power failure
      # Kafka's defaults suit a cluster. With one broker and a few clients, they only cost memory, timers and disk writes.
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 2097152
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 1 # an existing topic keeps its partitions
      KAFKA_NUM_NETWORK_THREADS: 1
      KAFKA_NUM_IO_THREADS: 2
      KAFKA_GROUP_COORDINATOR_THREADS: 1
      KAFKA_METADATA_MAX_IDLE_INTERVAL_MS: 0
      KAFKA_REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS: 300000 # without replicas, it is the end of the log
      KAFKA_LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS: 300000 # after a crash, the broker checks the log from there
      KAFKA_LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS: 300000
      KAFKA_BROKER_SESSION_TIMEOUT_MS: 9000 # fewer heartbeats; after a crash, the broker waits up to this long
      KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 2000
    networks: [events]
    mem_limit: 768m

  order-service:
    extends: {file: compose.base.yaml, service: order-service}
    healthcheck: *healthcheck
    image: ${COMPOSE_PROJECT_NAME}/order-service:${KABAR_VERSION:?is missing from .env}
    build: {<<: *build, target: order-service}
    pull_policy: never # anyone could publish an image of this name
    env_file: order-service.env
    environment:
      SPRING_DATASOURCE_PASSWORD: *order-service-password
      # Unlimited: no proxy closes connections here, and the first email on a new one waits while PostgreSQL fills its caches.
      SPRING_DATASOURCE_HIKARI_MAX_LIFETIME: &connection-lifetime 0
      OPERATOR_PASSWORD: &operator-password ${OPERATOR_PASSWORD:?is missing from .env}
      ORDERS_ACCESS_REQUIRED: "true"
      KABAR_PROFILES: &profiles ${COMPOSE_PROFILES:-} # whether host-link runs
    volumes: ["database-link:/link/database:ro"]
    extra_hosts: &this-server ["host.docker.internal:host-gateway"]
    depends_on:
      orders-db: {condition: service_healthy}
    networks: [default, orders]
    ports: ["127.0.0.1:${ORDER_SERVICE_PORT:?is missing from .env}:8080"]

  outbox-relay:
    extends: {file: compose.base.yaml, service: outbox-relay}
    healthcheck: *healthcheck
    image: ${COMPOSE_PROJECT_NAME}/outbox-relay:${KABAR_VERSION}
    build: {<<: *build, target: outbox-relay}
    pull_policy: never
    environment:
      SPRING_DATASOURCE_PASSWORD: *outbox-relay-password
      OPERATOR_PASSWORD: *operator-password
      RELAY_POLL_MAX_INTERVAL: 5s # order-service is the only writer here, and wakes the relay
      RELAY_WAKE_UP_TEST_INTERVAL: 15m # each test is a commit, and there is no pooler to detect
    depends_on:
      order-service: {condition: service_healthy} # creates the outbox tables
      kafka: {condition: service_healthy}
    networks: [relay, orders, events]

  notification-service:
    extends: {file: compose.base.yaml, service: notification-service}
    healthcheck: *healthcheck
    image: ${COMPOSE_PROJECT_NAME}/notification-service:${KABAR_VERSION}
    build: {<<: *build, target: notification-service}
    pull_policy: never
    env_file: notification-service.env
    environment:
      SPRING_DATASOURCE_PASSWORD: *notification-service-password
      SPRING_DATASOURCE_HIKARI_MAX_LIFETIME: *connection-lifetime
      OPERATOR_PASSWORD: *operator-password
      NOTIFICATION_ORDERS_TOKENFILE: /run/secrets/orders-key
      SERVER_FORWARDHEADERSSTRATEGY: native # the client's address and HTTPS, as the reverse proxy reports them
      KABAR_PROFILES: *profiles
    secrets: [orders-key]
    volumes:
      - mail-link:/link/mail:ro
      - {type: bind, source: ./templates, target: /templates, read_only: true}
      - {type: bind, source: ./plugins, target: /app/plugins, read_only: true}
    extra_hosts: *this-server
    depends_on:
      notifications-db: {condition: service_healthy}
      kafka: {condition: service_healthy}
    networks: [default, notifications, events]
    ports:
      - "127.0.0.1:${NOTIFICATION_SERVICE_PORT:?is missing from .env}:9082"
      - "127.0.0.1:${WEBHOOK_PORT:?is missing from .env}:9083"

  # Makes localhost in the services' settings mean this machine: docs/reference/server-folder.md#the-host-link
  host-link:
    extends: {file: compose.base.yaml, service: hardened}
    profiles: [host-link]
    image: ${COMPOSE_PROJECT_NAME}/host-link:${KABAR_VERSION}
    build: {<<: *build, target: host-link}
    pull_policy: never
    environment: # only ports: it must get no secret, and must not restart when another setting changes
      KABAR_DATABASE_PORT: ${KABAR_DATABASE_PORT:-}
      KABAR_SMTP_PORT: ${KABAR_SMTP_PORT:-}
      KABAR_IMAP_PORT: ${KABAR_IMAP_PORT:-}
    network_mode: host
    volumes: ["database-link:/link/database", "mail-link:/link/mail"]
    mem_limit: 96m
    stop_grace_period: 90s # it waits for the emails in flight

secrets:
  orders-key: {file: ./secrets/orders-key}

networks:
  default: {ipam: {config: [{subnet: "${KABAR_SUBNET:?is missing from .env}"}]}} # the only one with access to the internet
  orders: {internal: true}
  notifications: {internal: true}
  events: {internal: true}
  relay: # an internal network cannot publish a port
    driver_opts: {com.docker.network.bridge.enable_ip_masquerade: "false"}

volumes:
  orders-db:
  notifications-db:
  kafka:
  database-link: &sockets {driver_opts: {type: tmpfs, device: tmpfs, o: "size=64k,uid=10001,gid=10001,mode=0700"}}
  mail-link: *sockets
