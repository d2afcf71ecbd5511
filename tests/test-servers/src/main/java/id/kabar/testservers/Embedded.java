package id.kabar.testservers;

import id.kabar.localstack.servers.ProcessGuard;
import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** Starts a server in a temporary folder; both are gone when this JVM is. */
final class Embedded {

  private Embedded() {}

  static <S extends ServerProcess> S started(String name, Function<Path, S> server) {
    S started = server.apply(temporary(name));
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
