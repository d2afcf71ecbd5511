package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Servers;
import id.kabar.localstack.Checkout;
import id.kabar.localstack.servers.Java;
import id.kabar.localstack.servers.KafkaServer;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.Provisioning;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.ServiceClient;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Starts one variant with its own PostgreSQL, Kafka and provider. Kabar's services get addresses
 * and no tuning, as in the production overlay.
 */
final class ShopLauncher {

  static final String TOPIC = "order.paid";

  private final Bench bench;
  private final Variant variant;
  private final Function<String, Path> jars;
  private final List<String> jvmOptions;
  private final Path folder;
  private final PostgresServer postgres;
  private final KafkaServer kafka;
  private final URI orders = URI.create("http://127.0.0.1:" + Ports.free());
  private final URI provider = URI.create("http://127.0.0.1:" + Ports.free());
  private final int smtpPort = Ports.free();
  private final List<ServerProcess> processes = new ArrayList<>();

  /**
   * @param name of the folder for its logs
   * @param version the checkout or release whose JVM options the services get
   * @param jars returns the jar for an instance of the named service
   */
  ShopLauncher(
      Bench bench, Variant variant, String name, Path version, Function<String, Path> jars) {
    this.jvmOptions = ImageOptions.of(version);
    this.bench = bench;
    this.variant = variant;
    this.jars = jars;
    folder = bench.servers().folder().resolve(name);
    Map<String, String> settings = new HashMap<>(Servers.SETTINGS);
    settings.putAll(StatementCounts.SETTINGS);
    settings.put("wal_level", variant == Variant.DEBEZIUM ? "logical" : "replica");
    settings.put("wal_sender_timeout", "0"); // Debezium is frozen between its runs
    postgres =
        new PostgresServer(
            folder.resolve("data/postgres"),
            Ports.free(),
            folder.resolve("postgres.log"),
            settings);
    kafka =
        new KafkaServer(
            folder.resolve("data/kafka"), Ports.free(), Ports.free(), folder.resolve("kafka.log"));
    kafka.useOptimizingCompiler();
  }

  /** Starts the services from the jars of this checkout. */
  static ShopLauncher ofJars(Bench bench, Variant variant, String name) {
    return new ShopLauncher(
        bench,
        variant,
        name,
        bench.checkout(),
        service -> Checkout.copyOf(jar(bench.checkout(), service)));
  }

  static Path jar(Path checkout, String service) {
    return checkout.resolve(service, "target", service + ".jar");
  }

  Shop start() throws Exception {
    return start(
        Map.of(),
        () -> {
          switch (variant) {
            case KABAR, BEFORE -> launchKabar(Map.of());
            case DEBEZIUM -> launchDebezium();
          }
        });
  }

  /** Kabar, with order-service reading a {@link ShopOutboxTable}. */
  Shop startWithShopOutbox() throws Exception {
    return start(
        Map.of(), () -> launchKabar(new ShopOutboxTable(postgres).create(bench.checkout())));
  }

  /** Without relays and a consumer, and with a provider that ignores idempotency keys. */
  Shop startForBacklog() throws Exception {
    return startForBacklog(Map.of());
  }

  Shop startForBacklog(Map<String, Object> orderServiceSettings) throws Exception {
    return start(
        Map.of("EMAIL_STUB_IGNORE_KEYS", true, "EMAIL_STUB_SMTP_PORT", smtpPort),
        () -> {
          startOrderService(orderServiceSettings);
          createTopic();
        });
  }

  private interface Services {
    void launch() throws Exception;
  }

  private Shop start(Map<String, Object> providerSettings, Services services) throws Exception {
    try {
      startServers(providerSettings);
      services.launch();
      awaitReady();
      return new Shop(variant, orders, ServiceClient.of(provider), postgres, processes, folder);
    } catch (Exception e) {
      ServerProcess.stopAll(processes);
      throw e;
    }
  }

  /** Stops notification-service if it runs, and starts one with these further settings. */
  void replaceConsumer(Map<String, Object> settings) {
    stopConsumer();
    launchNotificationService(merged(mailServer(), settings));
    awaitReady();
  }

  void stopConsumer() {
    List<ServerProcess> old =
        processes.stream().filter(each -> each.name().equals("consumer")).toList();
    ServerProcess.stopAll(old);
    processes.removeAll(old);
  }

  private Map<String, Object> mailServer() {
    return Map.of(
        "SPRING_MAIL_HOST", "localhost",
        "SPRING_MAIL_PORT", smtpPort,
        "SPRING_MAIL_USERNAME", "kabar",
        "SPRING_MAIL_PASSWORD", "kabar",
        "SPRING_MAIL_PROPERTIES_MAIL_SMTP_SSL_TRUST", "localhost");
  }

  String bootstrapServers() {
    return kafka.bootstrapServers();
  }

  private void startServers(Map<String, Object> providerSettings) throws SQLException {
    launch(postgres);
    launch(kafka);
    launchJava(
        "provider",
        "email-stub accepts emails",
        merged(Map.of("EMAIL_STUB_PORT", provider.getPort()), providerSettings),
        "-jar",
        jar(bench.checkout(), "email-stub").toString());
    awaitReady();
    try (Connection superuser = postgres.connect("postgres")) {
      Provisioning.all(superuser);
    }
    execute("postgres", "create extension pg_stat_statements");
  }

  private void launchKabar(Map<String, Object> orderServiceSettings) {
    startOrderService(orderServiceSettings);
    for (int replica = 0; replica < 2; replica++) {
      launchJava(
          "relay",
          "Started OutboxRelayApplication",
          Map.of("SPRING_DATASOURCE_URL", postgres.jdbcUrl("orders")),
          programOf("outbox-relay"));
    }
    launchNotificationService(Map.of());
  }

  private void launchNotificationService(Map<String, Object> settings) {
    Map<String, Object> addresses =
        Map.of(
            "SPRING_DATASOURCE_URL",
            postgres.jdbcUrl("notifications"),
            "NOTIFICATION_ORDERS_URL",
            orders,
            "EMAIL_URL",
            provider,
            "EMAIL_HTTP_IDEMPOTENT_URL",
            provider,
            "EMAIL_FROM",
            "no-reply@shop.example",
            // The defaults, so that the caller's environment cannot select a real provider.
            "EMAIL_PROVIDER",
            "http",
            "EMAIL_FALLBACK_PROVIDER",
            "");
    launchJava(
        "consumer",
        "Started NotificationServiceApplication",
        merged(addresses, settings),
        programOf("notification-service"));
  }

  private void launchDebezium() throws SQLException, ExecutionException, InterruptedException {
    startOrderService(Map.of("OUTBOX_WAKE_UP_ENABLED", false));
    createTopic();
    // This baseline does not reconcile, so it does not pay for the event feed.
    execute("orders", "alter table outbox_event disable trigger order_event_appended");
    execute(
        "orders",
        "create publication kabar_outbox for table outbox_event with (publish = 'insert')");
    execute("orders", "select pg_create_logical_replication_slot('kabar_outbox', 'pgoutput')");
    execute(
        "notifications",
        """
        set role notification_service;
        create table processed_event (event_id uuid primary key, order_id uuid not null, sent_at timestamptz not null)
        """);
    launchJava(
        "relay",
        "Debezium streams",
        Map.of(
            "DATABASE_PORT",
            postgres.port(),
            "DATABASE_NAME",
            "orders",
            "DATABASE_USER",
            PostgresServer.SUPERUSER,
            "DATABASE_PASSWORD",
            PostgresServer.SUPERUSER,
            "KAFKA",
            kafka.bootstrapServers(),
            "TOPIC",
            TOPIC,
            "OFFSETS",
            folder.resolve("data/offsets")),
        "-cp",
        bench.classPath("tools/outgrow", "outgrow.jar"),
        "id.kabar.outgrow.DebeziumRelay",
        bench.checkout().resolve("tools/benchmarks/debezium.properties").toString());
    launchJava(
        "consumer",
        "Started PlainConsumer",
        Map.of(
            "SPRING_DATASOURCE_URL", postgres.jdbcUrl("notifications"),
            "TOPIC", TOPIC,
            "PROVIDER", provider),
        "-cp",
        bench.classPath("tools/benchmarks/simple", "benchmark-simple.jar"),
        "id.kabar.benchmarks.consumer.PlainConsumer");
  }

  private void startOrderService(Map<String, Object> settings) {
    Map<String, Object> addresses =
        Map.of(
            "SERVER_PORT",
            orders.getPort(),
            "MANAGEMENT_SERVER_ADDRESS",
            "127.0.0.1",
            "ORDERS_ACCESS_REQUIRED",
            false,
            "ORDERS_DEFAULT_CURRENCY",
            "IDR",
            "MANAGEMENT_SERVER_PORT",
            Ports.free(),
            "SPRING_DATASOURCE_URL",
            postgres.jdbcUrl("orders"));
    launchJava(
        "order-service",
        "Started OrderServiceApplication",
        merged(addresses, settings),
        programOf("order-service"));
    awaitReady();
  }

  private static Map<String, Object> merged(Map<String, Object> first, Map<String, Object> second) {
    Map<String, Object> both = new HashMap<>(first);
    both.putAll(second);
    return both;
  }

  private String[] programOf(String service) {
    return new String[] {"-jar", jars.apply(service).toString()};
  }

  private void launchJava(
      String role, String started, Map<String, Object> variables, String... program) {
    List<String> command = new ArrayList<>(Java.command());
    command.addAll(role.equals("provider") ? ImageOptions.of(bench.checkout()) : jvmOptions);
    command.addAll(List.of(program));
    Map<String, String> environment = new HashMap<>();
    environment.put("SERVER_ADDRESS", "127.0.0.1");
    environment.put("SERVER_PORT", "0");
    environment.put("SPRING_KAFKA_BOOTSTRAP_SERVERS", kafka.bootstrapServers());
    variables.forEach((name, value) -> environment.put(name, value.toString()));
    Path log = folder.resolve("%s-%d.log".formatted(role, processes.size()));
    launch(ServerProcess.of(role, List.of(), log, command, environment, started));
  }

  private void launch(ServerProcess process) {
    processes.add(process);
    process.diesWithThisJvm();
    process.launch();
  }

  private void awaitReady() {
    processes.forEach(ServerProcess::awaitReady);
  }

  private void createTopic() throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      admin.createTopics(List.of(new NewTopic(TOPIC, Servers.PARTITIONS, (short) 1))).all().get();
    }
  }

  private void execute(String database, String sql) throws SQLException {
    try (Connection superuser = postgres.connect(database);
        Statement statement = superuser.createStatement()) {
      statement.execute(sql);
    }
  }
}
