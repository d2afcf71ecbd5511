package id.kabar.localstack;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An AOT cache beside a service's jar. It shortens every start, but training costs several starts
 * after each build. So only the system tests create it.
 */
public record StartupCache(Path file) {

  /**
   * For training and use: Java 25 confuses two cached adapters and logs a warning at each start.
   */
  public static final List<String> OPTIONS =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

  static StartupCache beside(Path jar) {
    return new StartupCache(jar.resolveSibling("startup-" + Runtime.version() + ".aot"));
  }

  public boolean exists() {
    return Files.exists(file);
  }

  /** None if it does not exist. Without relocation, all instances share its memory. */
  List<String> optionsToUse() {
    return exists()
        ? Stream.concat(
                OPTIONS.stream(), Stream.of("-XX:ArchiveRelocationMode=0", "-XX:AOTCache=" + file))
            .toList()
        : List.of();
  }
}
