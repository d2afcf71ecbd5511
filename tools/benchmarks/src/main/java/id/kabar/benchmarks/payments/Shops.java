package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Database;
import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.Java;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Starts the shops that are compared, all with the Java flags of {@code ./kabar up}. */
final class Shops {

  private static final List<String> FLAGS =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto", "-Xmx256m");

  private Shops() {}

  /**
   * All of Kabar.
   *
   * @param checkout of another version, whose services are built; null for this one's
   */
  static Shop kabar(Bench bench, @Nullable Path checkout) {
    Path home =
        bench
            .servers()
            .folder()
            .resolve("%s-%d".formatted(checkout == null ? "kabar" : "before", bench.repeat()));
    LocalStack stack = LocalStack.onFreePorts(home);
    if (checkout != null) {
      for (Service service : Service.values()) {
        stack.with(service, checkout);
      }
    }
    stack.start();
    return new Shop(
        stack.orders(),
        stack.instances().values(),
        stack.jdbcUrl("notifications"),
        "notification_service",
        () -> {
          stack.stop();
          stack.wipe();
        });
  }

  /** The one application of most articles. */
  static Shop simple(Bench bench) throws Exception {
    int stubPort = Ports.free();
    int port = Ports.free();
    Database database = bench.servers().freshDatabase();
    ServerProcess stub =
        process(
            bench,
            "email-stub",
            stubPort,
            Checkout.find().command(Service.EMAIL_STUB, Locale.US),
            Map.of("EMAIL_STUB_PORT", Integer.toString(stubPort)),
            "email-stub accepts emails");
    List<String> simple = new ArrayList<>(Java.command());
    simple.addAll(FLAGS);
    simple.addAll(
        List.of(
            "-cp",
            bench.classPath("tools/benchmarks/simple", "benchmark-simple.jar"),
            "id.kabar.benchmarks.simple.SimpleShop"));
    ServerProcess shop =
        process(
            bench,
            "simple",
            port,
            simple,
            Map.of(
                "SERVER_PORT", Integer.toString(port),
                "SPRING_DATASOURCE_URL", database.jdbcUrl(),
                "SPRING_KAFKA_BOOTSTRAP_SERVERS", bench.servers().bootstrapServers(),
                "TOPIC", bench.servers().newTopic(),
                "PROVIDER", "http://localhost:" + stubPort),
            "Started SimpleShop");
    List<ServerProcess> own = List.of(stub, shop);
    own.forEach(ServerProcess::launch);
    own.forEach(ServerProcess::awaitReady);
    return new Shop(
        URI.create("http://localhost:" + port),
        List.of(stub, shop, database.server(), bench.servers().kafka()),
        database.jdbcUrl(),
        "order_service",
        () -> ServerProcess.stopAll(own));
  }

  private static ServerProcess process(
      Bench bench,
      String name,
      int port,
      List<String> command,
      Map<String, String> environment,
      String started) {
    Path log = bench.servers().folder().resolve("simple-%d-%s.log".formatted(bench.repeat(), name));
    return ServerProcess.of(name, List.of(port), log, command, environment, started);
  }
}
