package id.kabar.faulttesting.chaos;

import id.kabar.localstack.InstanceName;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.serviceclient.ServerFailed;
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
 * Shifts the wall clock of each service and of PostgreSQL through a file per process. Monotonic
 * clocks are not affected. Requires libfaketime.
 *
 * @param folder contains the offset files
 */
record Clocks(Path folder) {

  static final List<Service> SERVICES =
      List.of(
          Service.POSTGRES,
          Service.ORDER_SERVICE,
          Service.OUTBOX_RELAY,
          Service.NOTIFICATION_SERVICE);

  /** The maximum number of instances of a service. */
  static final int MAX_INSTANCES = 5;

  /** Installs the clocks in a stack that has not started; null if libfaketime is missing. */
  static @Nullable Clocks in(LocalStack stack, Path folder) {
    Path library = library();
    if (library == null) {
      return null;
    }
    Clocks clocks = new Clocks(folder);
    clocks.resetAll();
    for (Service service : SERVICES) {
      stack.withEach(
          service,
          name ->
              Map.of(
                  "LD_PRELOAD", library.toString(),
                  "FAKETIME_TIMESTAMP_FILE", folder.resolve(name.fileName()).toString(),
                  "FAKETIME_CACHE_DURATION", "1",
                  "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                  // Otherwise a JVM's timed waits return immediately.
                  "FAKETIME_FORCE_MONOTONIC_FIX", "0"));
    }
    return clocks;
  }

  void resetAll() {
    for (Service service : SERVICES) {
      for (int number = 1; number <= (service.scalable() ? MAX_INSTANCES : 1); number++) {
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

  /** The library at KABAR_FAKETIME, or at its default location. */
  private static @Nullable Path library() {
    String named = System.getenv("KABAR_FAKETIME");
    if (named != null) {
      // The dynamic linker ignores a missing library, so the faults would have no effect.
      if (!Files.isRegularFile(Path.of(named))) {
        throw new IllegalArgumentException(
            "KABAR_FAKETIME is '%s', which is not a file. Set it to the path of libfaketimeMT.so.1, or unset it."
                .formatted(named));
      }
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
