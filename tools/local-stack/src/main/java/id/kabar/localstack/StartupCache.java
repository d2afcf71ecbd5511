package id.kabar.localstack;

import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An AOT cache beside a service's jar. It shortens every start, but training costs several starts
 * after each build. So only the system tests create it, with {@code -Dkabar.aot=true}.
 */
final class StartupCache {

  /** Java 25 confuses two cached adapters and logs a warning at each start. */
  private static final List<String> WITHOUT_ADAPTERS =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

  private static final Map<Path, Object> TRAINING_LOCKS = new ConcurrentHashMap<>();

  private StartupCache() {}

  /** Returns the JVM options, extended to use the cache if there is one. */
  static List<String> addTo(List<String> options, Path jar) {
    Path cache = jar.resolveSibling("startup-" + Runtime.version() + ".aot");
    List<String> extended = new ArrayList<>(options);
    extended.addAll(WITHOUT_ADAPTERS);
    synchronized (TRAINING_LOCKS.computeIfAbsent(cache, _ -> new Object())) {
      if (Boolean.getBoolean("kabar.aot") && !Files.exists(cache)) {
        train(extended, jar, cache);
      }
    }
    extended.add("-XX:AOTCache=" + cache);
    return Files.exists(cache) ? extended : options;
  }

  /** Starts the service up to its complete context, without connecting to any server. */
  private static void train(List<String> options, Path jar, Path cache) {
    List<String> command = new ArrayList<>(Java.command());
    command.addAll(options);
    command.addAll(
        List.of(
            "-XX:AOTCacheOutput=" + cache,
            "-Dspring.context.exit=onRefresh",
            "-Dspring.flyway.enabled=false",
            "-Dspring.kafka.admin.auto-create=false",
            "-jar",
            jar.toString()));
    Programs.output(command.toArray(String[]::new));
  }
}
