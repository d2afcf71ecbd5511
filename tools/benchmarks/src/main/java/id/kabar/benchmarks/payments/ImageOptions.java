package id.kabar.benchmarks.payments;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The JVM options that all images of a version share, in a container of 512 MB. */
final class ImageOptions {

  static final String FILE = "docker/java.options";

  /** Up to 0.4.0, the Dockerfile contained that file. */
  private static final Pattern IN_DOCKERFILE =
      Pattern.compile("(?ms)^COPY <<EOF java\\.options\\R(.*?)^EOF");

  private ImageOptions() {}

  /** Reads them from a checkout or release. */
  static List<String> of(Path root) {
    return Stream.concat(
            Stream.of("-XX:MaxRAM=512m"), text(root).lines().filter(line -> line.startsWith("-")))
        .toList();
  }

  static String text(Path root) {
    try {
      if (Files.exists(root.resolve(FILE))) {
        return Files.readString(root.resolve(FILE));
      }
      Matcher block = IN_DOCKERFILE.matcher(Files.readString(root.resolve("Dockerfile")));
      if (!block.find()) {
        throw new IllegalStateException(root + " has no " + FILE);
      }
      return block.group(1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
