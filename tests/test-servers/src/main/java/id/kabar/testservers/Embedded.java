package id.kabar.testservers;

import id.kabar.localstack.servers.ProcessGuard;
import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiFunction;

/** Starts a server in a temporary folder; both are gone when this JVM is, but its log stays. */
final class Embedded {

  private Embedded() {}

  /**
   * @param server creates it from its folder and its log file
   */
  static <S extends ServerProcess> S started(String name, BiFunction<Path, Path, S> server) {
    S started = server.apply(temporary(name), ServerLogs.create(name));
    started.diesWithThisJvm();
    started.start();
    return started;
  }

  private static Path temporary(String name) {
    try {
      Path folder = Files.createTempDirectory("kabar-test-" + name + "-");
      ProcessGuard.remove(folder);
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException("no temporary folder for " + name, e);
    }
  }
}
