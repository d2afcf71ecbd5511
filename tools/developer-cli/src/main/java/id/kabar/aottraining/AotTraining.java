package id.kabar.aottraining;

import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Records which classes and methods each service uses, and writes its AOT cache. A cache is valid
 * only for the same jars, Java runtime and garbage collector.
 *
 * @param folder has each service as {@code SERVICE/app.jar} with its libraries; receives {@code
 *     SERVICE/app.aot}
 * @param emailStub the jar of email-stub
 * @param jvmOptions the options with which the services will run
 */
public record AotTraining(Path folder, Path emailStub, List<String> jvmOptions) {

  private static final List<String> SERVICES =
      List.of("order-service", "outbox-relay", "notification-service");

  private static final String FIX =
      "Give the builder 3 GB of memory, or set AOT_TRAINING to startup or none.";

  /** What the services do while they are recorded. */
  private enum Mode {
    /** Start the application context and exit. Needs no servers. */
    STARTUP,
    /** Process orders with PostgreSQL, Kafka and email-stub. */
    REQUESTS;

    private String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    private static Mode named(String label) {
      return Stream.of(values())
          .filter(mode -> mode.label().equals(label))
          .findFirst()
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "Unknown AOT_TRAINING '%s'. Use requests or startup.".formatted(label)));
    }
  }

  /** Takes the mode, the folder, the jar of email-stub and a file of JVM options. */
  public static void main(String[] args) throws IOException, SQLException {
    new AotTraining(Path.of(args[1]), Path.of(args[2]), List.of("@" + args[3]))
        .run(Mode.named(args[0]));
  }

  private void run(Mode mode) throws IOException, SQLException {
    switch (mode) {
      case STARTUP -> SERVICES.parallelStream().forEach(this::recordStartup);
      case REQUESTS -> recordRequests();
    }
    SERVICES.parallelStream().forEach(this::createCache);
    for (String service : SERVICES) {
      Files.delete(recording(service));
    }
  }

  private Path jar(String service) {
    return folder.resolve(service, "app.jar");
  }

  private Path cache(String service) {
    return folder.resolve(service, "app.aot");
  }

  private void recordStartup(String service) {
    Programs.output(
        folder,
        command(
            service,
            "-XX:AOTMode=record",
            "-Dspring.context.exit=onRefresh",
            "-Dspring.flyway.enabled=false",
            "-Dspring.kafka.admin.auto-create=false"));
  }

  /** Each service writes its recording when it stops. */
  private void recordRequests() throws IOException, SQLException {
    try (TrainingStack stack = new TrainingStack(folder.resolve("servers"))) {
      try {
        stack.start(emailStub, service -> command(service, "-XX:AOTMode=record"));
        new TrainingLoad(stack.orderService(), stack.emailStub()).run();
      } catch (RuntimeException e) {
        throw new ServerFailed("AOT training failed. " + FIX + "\n" + stack.describe(), e);
      }
    }
    for (String service : SERVICES) {
      if (!Files.exists(recording(service))) {
        throw new ServerFailed(service + " stopped without writing its recording. " + FIX);
      }
    }
  }

  private void createCache(String service) {
    Programs.output(
        folder, command(service, "-XX:AOTMode=create", "-XX:AOTCache=" + cache(service)));
  }

  private List<String> command(String service, String... options) {
    return Stream.of(
            Java.command(),
            jvmOptions,
            // A share of a large build machine's memory would disable compressed pointers, and a
            // container could not use the cache.
            List.of("-Xms128m", "-Xmx512m", "-XX:AOTConfiguration=" + recording(service)),
            List.of(options),
            List.of("-jar", jar(service).toString()))
        .flatMap(List::stream)
        .toList();
  }

  private Path recording(String service) {
    return folder.resolve(service, "app.aotconf");
  }
}
