package id.kabar.systemtests;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.KafkaServer;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.Provisioning;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.testservers.OidcIssuer;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The jars of the release, started with {@code java -jar} and the documented production settings.
 * Nothing here uses {@code kabar up}, so the CLI can reach it only by URL.
 */
final class StandaloneDeployment implements AutoCloseable {

  static final String USER = "sari";
  static final String PASSWORD = "password-of-this-test";

  private final Path folder;
  private final OidcIssuer issuer;
  private final PostgresServer postgres;
  private final KafkaServer kafka;
  private final Map<Service, ServerProcess> services = new EnumMap<>(Service.class);

  StandaloneDeployment(Path folder, OidcIssuer issuer) {
    this.folder = folder;
    this.issuer = issuer;
    postgres =
        new PostgresServer(
            folder.resolve("postgres"), Ports.free(), folder.resolve("postgres.log"));
    kafka =
        new KafkaServer(
            folder.resolve("kafka"), Ports.free(), Ports.free(), folder.resolve("kafka.log"));
  }

  /** Starts everything; order-service also gets the settings of an API key. */
  void start(Map<String, String> keySettings) throws SQLException {
    postgres.diesWithThisJvm();
    kafka.diesWithThisJvm();

    postgres.start();
    kafka.start();
    try (Connection superuser = postgres.connect("postgres")) {
      Provisioning.all(superuser);
    }
    start(Service.EMAIL_STUB, "", Map.of());
    Map<String, String> orderSettings = new HashMap<>(keySettings);
    orderSettings.putAll(
        Map.of(
            "MANAGEMENT_SERVER_PORT",
            "-1",
            "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUERURI",
            issuer.uri(),
            "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES",
            OidcIssuer.AUDIENCE,
            "ORDERS_DEFAULT_CURRENCY",
            "IDR",
            "ORDERS_ACCESS_CUSTOMERCLAIM",
            "email",
            "ORDERS_ACCESS_CUSTOMERPAYMENTS",
            "false",
            // every email then depends on notification-service's token
            "ORDERS_EVENTS_ADDRESSES",
            "false"));
    start(Service.ORDER_SERVICE, "orders", orderSettings);
    start(Service.OUTBOX_RELAY, "orders", Map.of());
    start(
        Service.NOTIFICATION_SERVICE,
        "notifications",
        Map.of(
            "EMAIL_PROVIDER",
            "http",
            "EMAIL_URL",
            url(Service.EMAIL_STUB).toString(),
            "EMAIL_FROM",
            "no-reply@shop.example",
            "NOTIFICATION_ORDERS_URL",
            url(Service.ORDER_SERVICE).toString(),
            "NOTIFICATION_ORDERS_OAUTH2_TOKENURI",
            issuer.tokenUri(),
            "NOTIFICATION_ORDERS_OAUTH2_CLIENTID",
            OidcIssuer.CLIENT_ID,
            "NOTIFICATION_ORDERS_OAUTH2_CLIENTSECRET",
            OidcIssuer.CLIENT_SECRET,
            "NOTIFICATION_ORDERS_OAUTH2_SCOPES",
            "orders:read,orders:correct,orders:all",
            "NOTIFICATION_ORDERS_OAUTH2_RESOURCE",
            OidcIssuer.AUDIENCE));
  }

  URI url(Service service) {
    return URI.create("http://127.0.0.1:" + services.get(service).port());
  }

  private void start(Service service, String database, Map<String, String> settings) {
    int port = Ports.free();
    boolean stub = service == Service.EMAIL_STUB;
    String role = service.label().replace('-', '_');
    Map<String, String> environment = new HashMap<>(settings);
    environment.putAll(
        stub
            ? Map.of("EMAIL_STUB_PORT", Integer.toString(port))
            : Map.of(
                "SERVER_ADDRESS",
                "127.0.0.1",
                "SERVER_PORT",
                Integer.toString(port),
                "SPRING_DATASOURCE_URL",
                postgres.jdbcUrl(database),
                "SPRING_DATASOURCE_USERNAME",
                role,
                "SPRING_DATASOURCE_PASSWORD",
                role,
                "SPRING_KAFKA_BOOTSTRAP_SERVERS",
                kafka.bootstrapServers(),
                "OPERATOR_USERS_SARI_PASSWORD",
                PASSWORD));
    ServerProcess process =
        ServerProcess.of(
            service.label(),
            List.of(port),
            folder.resolve(service + ".log"),
            Checkout.find().command(service, Locale.US),
            environment,
            stub ? Integer.toString(port) : "(process running for");
    services.put(service, process);
    process.start();
  }

  @Override
  public void close() {
    ServerProcess.stopAll(services.values());
    ServerProcess.stopAll(List.of(kafka, postgres));
  }
}
