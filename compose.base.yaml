# What the demo and a server folder share. The compose.yaml of each extends these services; this file does not run on its own.
services:
  hardened: &hardened
    restart: unless-stopped
    read_only: true
    tmpfs: "/tmp:size=64m"
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 30s
    logging: &logging
      driver: json-file
      options: {max-size: 10m, max-file: "3"}

  database: &database
    # A newer major version cannot open the existing volumes.
    image: postgres:18-alpine
    restart: unless-stopped
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 30s
    healthcheck: &healthcheck
      # uses TCP, because the server listens only on its Unix socket during initialization
      test: [CMD, pg_isready, --quiet, --host=127.0.0.1, --username=postgres, --timeout=0]
      # These allow for a busy machine: `up` gives up on a container that is unhealthy even once.
      interval: 10s
      timeout: 30s
      retries: 6
      start_period: 300s
      start_interval: 1s
    logging: *logging

  orders-db:
    <<: *database
    volumes:
      - orders-db:/var/lib/postgresql
      - ./databases/orders.sql:/docker-entrypoint-initdb.d/orders.sql:ro
    healthcheck: # logs in, because the image never repeats an interrupted initialization
      <<: *healthcheck
      test: [CMD, psql, --host=127.0.0.1, --username=outbox_relay, --dbname=orders, --no-password, --command=select]
    mem_limit: 512m

  notifications-db:
    <<: *database
    volumes:
      - notifications-db:/var/lib/postgresql
      - ./databases/notifications.sql:/docker-entrypoint-initdb.d/notifications.sql:ro
    healthcheck:
      <<: *healthcheck
      test: [CMD, psql, --host=127.0.0.1, --username=notification_service, --dbname=notifications, --no-password, --command=select]
    mem_limit: 384m

  kafka: # the image writes its configuration at startup and needs a writable root file system
    # Not the latest line, so that a server can roll back: docs/decisions/why-two-kafka-versions.md
    image: apache/kafka:4.2.2
    restart: unless-stopped
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 30s
    environment:
      KAFKA_HEAP_OPTS: -Xms256m -Xmx512m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:TieredStopAtLevel=1
      # Logs warnings to the console only. By default, the image also writes hourly files that nothing deletes, and GC logs.
      KAFKA_LOG4J_OPTS: -Dlog4j2.configurationFile=/opt/kafka/config/tools-log4j2.yaml
      KAFKA_GC_LOG_OPTS: -Xlog:gc=off
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: INTERNAL://:9092,CONTROLLER://localhost:9093
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_LOG_RETENTION_HOURS: 168 # the dead-letter topic sets its own, longer retention
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      # A short session timeout halves the broker's restart time after a crash.
      KAFKA_BROKER_SESSION_TIMEOUT_MS: 2000
      KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 500
    volumes: ["kafka:/var/lib/kafka/data"]
    mem_limit: 1g
    healthcheck:
      <<: *healthcheck
      # Kafka's CLI tools would use two CPU seconds per check
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/localhost/9092"]
      start_period: 600s
    logging: *logging

  order-service:
    <<: *hardened
    # The image's command with the quick compiler, because all services share one machine: docs/benchmarks.md#which-compiler
    entrypoint: &quick-compiler [java, "-XX:Flags=quick-compiler.flags", "@java.options", -jar, app.jar]
    environment:
      SPRING_DATASOURCE_URL: jdbc:postgresql://orders-db:5432/orders
      SPRING_DATASOURCE_USERNAME: order_service
    mem_limit: 512m

  outbox-relay:
    <<: *hardened
    entrypoint: *quick-compiler
    tmpfs: &executable-tmp "/tmp:size=64m,exec" # Kafka's client loads its zstd and snappy libraries from there
    environment:
      SPRING_DATASOURCE_URL: jdbc:postgresql://orders-db:5432/orders
      SPRING_DATASOURCE_USERNAME: outbox_relay
      SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:9092
    ports: ["127.0.0.1::9081"] # a free port per replica: docker compose port --index 1 outbox-relay 9081
    mem_limit: 512m

  notification-service:
    <<: *hardened
    entrypoint: *quick-compiler
    tmpfs: *executable-tmp
    environment:
      SPRING_DATASOURCE_URL: jdbc:postgresql://notifications-db:5432/notifications
      SPRING_DATASOURCE_USERNAME: notification_service
      SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:9092
      NOTIFICATION_ORDERS_URL: http://order-service:8080
      EMAIL_TEMPLATES: /templates
    mem_limit: 512m
    stop_grace_period: 90s # shutdown waits up to email.smtp.timeout (60 s) for emails in flight
