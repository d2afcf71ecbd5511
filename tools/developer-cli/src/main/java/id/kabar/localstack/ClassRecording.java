package id.kabar.localstack;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;

/**
 * The classes that a service's first instance loads, for its {@link StartupCache}. The JVM
 * completes the list when it exits, so the cache can be created only after a graceful stop.
 */
public final class ClassRecording {

  private final Path classList;

  /** Names the cache, because the service may be rebuilt while it runs. */
  private final Path target;

  ClassRecording(Path home, Service service) {
    classList = home.resolve(service + ".classlist");
    target = home.resolve(service + ".classlist-target");
  }

  /** Returns the JVM options for a start, which replaces any earlier recording. */
  List<String> begin(StartupCache cache, boolean enabled) {
    try {
      if (!enabled || cache.exists()) {
        Files.deleteIfExists(target);
        return List.of();
      }
      Files.createDirectories(cache.folder());
      Files.write(target, List.of(cache.folder().toString(), cache.classPath()));
      return List.of("-XX:DumpLoadedClassList=" + classList);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean exists() {
    return Files.exists(target);
  }

  /** Creates two caches at a time, because each needs about 600 MB of memory. */
  public static void createCaches(List<ClassRecording> recordings) {
    try (var threads = Executors.newFixedThreadPool(2)) {
      recordings.stream()
          .map(recording -> CompletableFuture.runAsync(recording::createCache, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private void createCache() {
    try {
      List<String> lines = Files.readAllLines(target);
      Files.delete(target);
      var cache = new StartupCache(Path.of(lines.getFirst()), lines.getLast());
      if (Files.isDirectory(cache.folder())) { // unless the build was cleaned
        cache.create(classList);
      }
      Files.deleteIfExists(classList);
    } catch (IOException e) {
      throw new CompletionException(e.getMessage(), e);
    }
  }
}
