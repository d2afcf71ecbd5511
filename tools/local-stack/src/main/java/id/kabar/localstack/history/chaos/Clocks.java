package id.kabar.localstack.history.chaos;

import id.kabar.localstack.InstanceName;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The wall clocks of Kabar's own services and of PostgreSQL, one per process, each with a file that
 * says how far it is off. Timers go on as before. Needs Debian's package libfaketime, unpacked at
 * least.
 *
 * @param folder with the files
 */
record Clocks(Path folder) {

  static final List<Service> SERVICES =
      List.of(
          Service.POSTGRES,
          Service.ORDER_SERVICE,
          Service.OUTBOX_RELAY,
          Service.NOTIFICATION_SERVICE);

  /** Of a service, at any time. */
  static final int MOST_INSTANCES = 5;

  /** Gives a stack that has not started such clocks; null where the library is not found. */
  static @Nullable Clocks in(LocalStack stack, Path folder) {
    Path library = library();
    if (library == null) {
      return null;
    }
    Clocks clocks = new Clocks(folder);
    clocks.allRight();
    for (Service service : SERVICES) {
      stack.withEach(
          service,
          name ->
              Map.of(
                  "LD_PRELOAD", library.toString(),
                  "FAKETIME_TIMESTAMP_FILE", folder.resolve(name.fileName()).toString(),
                  "FAKETIME_CACHE_DURATION", "1",
                  "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                  // Else a JVM's timed waits end at once.
                  "FAKETIME_FORCE_MONOTONIC_FIX", "0"));
    }
    return clocks;
  }

  void allRight() {
    for (Service service : SERVICES) {
      for (int number = 1; number <= (service.scalable() ? MOST_INSTANCES : 1); number++) {
        set(service.number(number), 0);
      }
    }
  }

  void set(InstanceName name, int hours) {
    try {
      Files.createDirectories(folder);
      Path half = folder.resolve(name.fileName() + ".new");
      Files.writeString(half, String.format(Locale.ROOT, "%+d%n", hours * 3600));
      Files.move(half, folder.resolve(name.fileName()), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new ServerFailed("The clock of %s cannot be set: %s".formatted(name, e), e);
    }
  }

  /** The one that KABAR_FAKETIME names, else the one installed in its usual place. */
  private static @Nullable Path library() {
    String named = System.getenv("KABAR_FAKETIME");
    if (named != null) {
      return Path.of(named).toAbsolutePath();
    }
    try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
      return folders
          .map(folder -> folder.resolve("faketime").resolve("libfaketimeMT.so.1"))
          .filter(Files::exists)
          .findFirst()
          .orElse(null);
    } catch (IOException e) {
      return null;
    }
  }
}
