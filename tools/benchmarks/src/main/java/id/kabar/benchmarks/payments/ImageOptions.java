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

  private static final Pattern FILE =
      Pattern.compile("(?ms)^COPY <<EOF java\\.options\\R(.*?)^EOF");

  private ImageOptions() {}

  /** Reads them from the Dockerfile of a checkout or release. */
  static List<String> of(Path root) {
    Path dockerfile = root.resolve("Dockerfile");
    try {
      Matcher file = FILE.matcher(Files.readString(dockerfile));
      if (!file.find()) {
        throw new IllegalStateException(dockerfile + " has no block `COPY <<EOF java.options`");
      }
      return Stream.concat(
              Stream.of("-XX:MaxRAM=512m"),
              file.group(1).lines().filter(line -> line.startsWith("-")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
