package id.kabar.benchmarks.payments;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The JVM options that all images of a version share, in a container of 512 MB. */
final class ImageOptions {

  static final String FILE = "docker/java.options";

  private ImageOptions() {}

  /** Reads them from a checkout or release. */
  static List<String> of(Path root) {
    try {
      return Stream.concat(
              Stream.of("-XX:MaxRAM=512m"),
              Files.readAllLines(root.resolve(FILE)).stream().filter(line -> line.startsWith("-")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
