package id.kabar.localstack.deployment;

import static id.kabar.localstack.servers.PostgresServer.SUPERUSER;
import static java.util.stream.Collectors.joining;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.ShopDatabase;
import id.kabar.operatorcli.deployment.Container;
import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.deployment.Platform;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A deployment on this machine, whose databases, broker and stub are accessible too. Addresses are
 * resolved on demand, because some need a port forward that {@link #close} ends.
 */
public interface LocalDeployment extends Deployment {

  /**
   * Returns the one on the selected platform, otherwise the only one that is running.
   *
   * @throws NotRunning if it does not run
   */
  static LocalDeployment find(LocalStack local, @Nullable Platform wanted) {
    List<LocalDeployment> running =
        Stream.concat(Stream.of(new StackDeployment(local)), inContainers())
            .filter(deployment -> wanted == null || deployment.platform() == wanted)
            .filter(LocalDeployment::runs)
            .toList();
    if (running.isEmpty()) {
      throw new NotRunning(
          "Kabar is not running%s. Start it with %s. For a remote deployment, use --context or the URL options in `./kabar --help`."
              .formatted(
                  wanted == null ? " on this machine" : " on " + wanted,
                  Arrays.stream(Platform.values())
                      .filter(each -> wanted == null || each == wanted)
                      .map(each -> "`%s` (%s)".formatted(each.startedBy(), each))
                      .collect(joining(", "))));
    }
    if (running.size() > 1) {
      throw new IllegalArgumentException(
          "Several deployments are running: %s. Select one with --on."
              .formatted(
                  running.stream().map(each -> each.platform().toString()).collect(joining(", "))));
    }
    return running.getFirst();
  }

  /** Those on Compose and kind, whether they run or not. */
  static Stream<LocalDeployment> inContainers() {
    Path folder = Checkout.find().root();
    return Stream.of(
        new ComposeDeployment(new Tool(folder, List.of("docker"))),
        new KindDeployment(new Tool(folder, List.of("kubectl"))));
  }

  /**
   * The Compose stack, for a command that runs in its service {@code cli}.
   *
   * @param config the output of {@code docker compose config --format json}
   */
  static LocalDeployment onComposeNetworks(String config) {
    return new ComposeDeployment(new Tool(Path.of("/"), List.of("docker")), config);
  }

  Platform platform();

  boolean runs();

  /** Its containers or pods; none if it consists of processes. */
  default List<Container> containers() {
    return List.of();
  }

  /** Where customers or operators reach one of Kabar's services. */
  URI url(Service service);

  String operatorPassword();

  /** An API key or a token for the orders API; null if it requires none. */
  default @Nullable String token() {
    return System.getenv("KABAR_TOKEN");
  }

  /** Kafka's bootstrap servers. */
  String kafka();

  /** The JDBC URL of {@code orders}, {@code notifications} or {@code shop}. */
  String jdbcUrl(String database);

  String password(String database, String role);

  /** The addresses of its databases, broker and stub. */
  default Endpoints endpoints() {
    return new Endpoints(
        jdbcUrl("orders"),
        jdbcUrl("notifications"),
        SUPERUSER,
        password("orders", SUPERUSER),
        kafka(),
        url(Service.EMAIL_STUB).toString());
  }

  /** Connects to one database, also while other servers are down. */
  default Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(jdbcUrl(database), SUPERUSER, password(database, SUPERUSER));
  }

  /** The sample database; never the database of the user's own shop. */
  default ShopDatabase shopDatabase() {
    return new ShopDatabase(jdbcUrl(ShopDatabase.NAME), password(ShopDatabase.NAME, SUPERUSER));
  }

  /** Whether emails go to email-stub, so that test orders cannot reach a real mailbox. */
  boolean usesStub();

  /** Call before placing test orders. */
  default void requireStub() {
    if (!usesStub()) {
      throw new ServerFailed(
          "This deployment sends through your email provider, so no test orders were placed. Use `./kabar email test --to ADDRESS`, or restart it without the provider settings.");
    }
  }

  @Override
  default ServiceClient operator(OperatorApi api) {
    Service service = Service.named(api.label());
    return ServiceClient.asOperator(url(service), operatorPassword()).withTimeout(TIMEOUT);
  }
}
