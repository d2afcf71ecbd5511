package id.kabar.benchmarks.payments;

import id.kabar.localstack.servers.Folders;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Another version of Kabar, whose files are only read.
 *
 * @param location a built checkout, a release's {@code .tar.gz}, or its unpacked folder
 */
public record EarlierVersion(Path location) {

  private static final List<String> SERVICES =
      List.of("order-service", "outbox-relay", "notification-service");

  public EarlierVersion {
    if (!isArchive(location)
        && !SERVICES.stream().allMatch(service -> Files.exists(jar(location, service)))) {
      throw new IllegalArgumentException(
          location
              + " lacks the services' jars. Give a release's .tar.gz, its unpacked folder, or a checkout after `./mvnw package`.");
    }
  }

  /** Copies the JVM options and the services, and returns each service's jar. */
  Map<String, Path> copyTo(Path folder) throws IOException {
    if (isArchive(location)) {
      return unpackTo(Files.createDirectories(folder.resolve("release"))).copyTo(folder);
    }
    Map<String, Path> jars = new HashMap<>();
    for (String service : SERVICES) {
      Path copy = folder.resolve(service, service + ".jar");
      Folders.copyWithLibraries(jar(location, service), copy);
      jars.put(service, copy);
    }
    Path options = folder.resolve(ImageOptions.FILE);
    Files.createDirectories(options.getParent());
    Files.copy(location.resolve(ImageOptions.FILE), options);
    return jars;
  }

  private EarlierVersion unpackTo(Path folder) throws IOException {
    Programs.Result tar =
        Programs.run(
            folder,
            List.of("tar", "--strip-components=1", "-xzf", location.toAbsolutePath().toString()));
    if (tar.code() != 0) {
      throw new IOException("Failed to unpack %s: %s".formatted(location, tar.text()));
    }
    return new EarlierVersion(folder);
  }

  private static boolean isArchive(Path location) {
    return Files.isRegularFile(location) && location.toString().endsWith(".tar.gz");
  }

  private static Path jar(Path root, String service) {
    Path released = root.resolve("services", service + ".jar");
    return Files.exists(released) ? released : ShopLauncher.jar(root, service);
  }
}
