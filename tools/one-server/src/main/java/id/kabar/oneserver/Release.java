package id.kabar.oneserver;

import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An unpacked release or a checkout, from which a server folder builds its images. */
public record Release(Path root, String version) {

  private static final String PROPERTY = "kabar.checkout";

  private static final Pattern IMAGE = Pattern.compile("kabar/order-service:([\\w.-]+)");

  /** The one that this command belongs to. */
  public static Release running() {
    Path root = findRoot().normalize();
    Matcher image = IMAGE.matcher(read(root, "compose.yaml"));
    if (!image.find()) {
      throw new ServerFailed(
          "%s/compose.yaml names no version of kabar/order-service. Unpack the release again."
              .formatted(root));
    }
    return new Release(root, image.group(1));
  }

  /** The folder given by the system property, else the checkout around the working directory. */
  public static Path findRoot() {
    String given = System.getProperty(PROPERTY);
    if (given != null) {
      return Path.of(given).toAbsolutePath();
    }
    Path start = Path.of("").toAbsolutePath();
    for (Path folder = start; folder != null; folder = folder.getParent()) {
      if (Files.isDirectory(folder.resolve("tools/developer-cli"))
          && Files.isDirectory(folder.resolve("order-service"))) {
        return folder;
      }
    }
    throw new ServerFailed(
        "%s is not inside a Kabar checkout. Run the command there, or set -D%s."
            .formatted(start, PROPERTY));
  }

  /** Its {@code kabar} script. */
  public Path command() {
    return root.resolve(Files.exists(root.resolve("bin/kabar")) ? "bin/kabar" : "kabar");
  }

  /** A prerelease precedes its release. */
  static boolean isNewer(String version, String other) {
    return Version.parse(version).compareTo(Version.parse(other)) > 0;
  }

  String read(String file) {
    return read(root, file);
  }

  private static String read(Path root, String file) {
    try {
      return Files.readString(root.resolve(file));
    } catch (IOException e) {
      throw new ServerFailed(
          "Cannot read %s: %s. Check its permissions, or unpack the release again."
              .formatted(root.resolve(file), e),
          e);
    }
  }
}
