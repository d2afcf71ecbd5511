package id.kabar.aottraining;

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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One instance of each service, with temporary servers on loopback. */
final class TrainingStack implements AutoCloseable {

  private static final String LOOPBACK = "127.0.0.1";

  private final Path folder;
  private final PostgresServer postgres;
  private final KafkaServer kafka;
  private final URI orderService = freeAddress();
  private final URI emailStub = freeAddress();
  private final List<ServerProcess> servers = new ArrayList<>();
  private final List<ServerProcess> services = new ArrayList<>();

  TrainingStack(Path folder) {
    this.folder = folder;
    postgres = new PostgresServer(folder.resolve("postgres"), Ports.free(), log("postgres"));
    kafka = new KafkaServer(folder.resolve("kafka"), Ports.free(), Ports.free(), log("kafka"));
  }

  /**
   * Returns when everything is ready.
   *
   * @param commands returns the command that starts the named service
   */
  void start(Path emailStubJar, Function<String, List<String>> commands) throws SQLException {
    startServers(emailStubJar);
    String orders = postgres.jdbcUrl("orders");
    ServerProcess migratesTheOutbox =
        launchService(
            "order-service",
            commands,
            Map.of(
                "SPRING_DATASOURCE_URL",
                orders,
                "SERVER_PORT",
                Integer.toString(orderService.getPort()),
                "ORDERS_ACCESS_REQUIRED",
                "false",
                "ORDERS_DEFAULT_CURRENCY",
                "IDR",
                "MANAGEMENT_SERVER_PORT",
                "0"));
    launchService(
        "notification-service",
        commands,
        Map.of(
            "SPRING_DATASOURCE_URL",
            postgres.jdbcUrl("notifications"),
            "EMAIL_PROVIDER",
            "http",
            "EMAIL_FALLBACK_PROVIDER",
            "",
            "EMAIL_URL",
            emailStub.toString(),
            "EMAIL_HTTP_IDEMPOTENT_URL",
            emailStub.toString(),
            "EMAIL_FROM",
            "no-reply@shop.example",
            "NOTIFICATION_ORDERS_URL",
            orderService.toString()));
    migratesTheOutbox.awaitReady();
    launchService("outbox-relay", commands, Map.of("SPRING_DATASOURCE_URL", orders));
    services.forEach(ServerProcess::awaitReady);
  }

  ServiceClient orderService() {
    return ServiceClient.of(orderService);
  }

  ServiceClient emailStub() {
    return ServiceClient.of(emailStub);
  }

  /** Returns each process's state and last log lines, which a failed build step would discard. */
  String describe() {
    return Stream.concat(servers.stream(), services.stream())
        .map(
            process ->
                "%s is %s. %s"
                    .formatted(
                        process.name(),
                        process.isAlive() ? "running" : "NOT RUNNING",
                        process.logTail()))
        .collect(Collectors.joining("\n"));
  }

  private void startServers(Path emailStubJar) throws SQLException {
    postgres.diesWithThisJvm();
    kafka.diesWithThisJvm();
    servers.add(postgres);
    servers.add(kafka);
    servers.add(
        ServerProcess.of(
            "email-stub",
            List.of(),
            log("email-stub"),
            Java.command("-Xmx128m", "-XX:TieredStopAtLevel=1", "-jar", emailStubJar.toString()),
            Map.of("EMAIL_STUB_PORT", Integer.toString(emailStub.getPort())),
            "email-stub accepts emails"));
    servers.forEach(ServerProcess::launch);
    servers.forEach(ServerProcess::awaitReady);
    try (Connection superuser = postgres.connect("postgres")) {
      Provisioning.all(superuser);
    }
  }

  private ServerProcess launchService(
      String name, Function<String, List<String>> commands, Map<String, String> settings) {
    Map<String, String> environment = new HashMap<>();
    environment.put("SERVER_ADDRESS", LOOPBACK);
    environment.put("SERVER_PORT", "0");
    environment.put("SPRING_KAFKA_BOOTSTRAP_SERVERS", kafka.bootstrapServers());
    environment.putAll(settings);
    ServerProcess service =
        ServerProcess.of(
            name, List.of(), log(name), commands.apply(name), environment, "Application in ");
    services.add(service);
    service.launch();
    return service;
  }

  private Path log(String name) {
    return folder.resolve(name + ".log");
  }

  private static URI freeAddress() {
    return URI.create("http://" + LOOPBACK + ":" + Ports.free());
  }

  @Override
  public void close() {
    ServerProcess.stopAll(services);
    servers.forEach(ServerProcess::kill); // their data is not needed again
  }
}
