package id.kabar.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** The logs of the servers that tests start. They are in the build folder, and outlive the JVM. */
final class ServerLogs {

  static final Path BUILD_FOLDER = Path.of("target").toAbsolutePath();

  private static final AtomicInteger SERVERS = new AtomicInteger();

  private ServerLogs() {}

  /** Returns an empty log file that no other server of a running JVM has. */
  static Path create(String server) {
    String name = server + "-" + ProcessHandle.current().pid() + "-" + SERVERS.incrementAndGet();
    try {
      Path folder = Files.createDirectories(BUILD_FOLDER.resolve("server-logs"));
      return Files.writeString(folder.resolve(name + ".log"), "");
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to create the log of " + server, e);
    }
  }

  /** Returns the logs below a folder that have changed since then, the latest first. */
  static List<Path> writtenSince(Path folder, Instant since) throws IOException {
    Map<Path, Instant> logs = new HashMap<>();
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            Instant changed = attributes.lastModifiedTime().toInstant();
            if (isLog(file) && changed.isAfter(since)) {
              logs.put(file, changed);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) { // a running server has deleted it
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        });
    return logs.entrySet().stream()
        .sorted(Map.Entry.<Path, Instant>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Kafka's data files have the same extension, and a number as their name. */
  private static boolean isLog(Path file) {
    return file.getFileName().toString().matches(".*\\D.*\\.log");
  }
}
