package id.kabar.localstack;

import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * A CDS archive with the loaded and linked classes of one build of a program. It saves a third of
 * the processor time of a start. The JVM ignores an archive that does not match its class path.
 *
 * @param classPath jars only; a process may append further entries
 */
record StartupCache(Path folder, String classPath) {

  private Path file() {
    return folder.resolve("startup-" + Runtime.version() + ".jsa");
  }

  boolean exists() {
    return Files.exists(file());
  }

  /** None if it does not exist. Without relocation, all instances share its memory. */
  List<String> optionsToUse() {
    return exists()
        ? List.of("-XX:ArchiveRelocationMode=0", "-XX:SharedArchiveFile=" + file())
        : List.of();
  }

  /** Other stacks see the archive only when it is complete. */
  void create(Path classList) throws IOException {
    Path partial = Files.createTempFile(folder, "startup-", ".partial");
    partial.toFile().deleteOnExit();
    Programs.Result dump =
        Programs.run(
            Java.quickCommand(
                "-Xmx256m",
                "-Xshare:dump",
                "-Xmixed", // a dump would only be interpreted
                "-Xlog:all=error",
                "-XX:+AOTClassLinking",
                "-XX:SharedClassListFile=" + classList,
                "-XX:SharedArchiveFile=" + partial,
                "-cp",
                classPath));
    if (dump.code() != 0) {
      throw new IOException("Failed to create %s: %s".formatted(file(), dump.text()));
    }
    Files.move(partial, file(), StandardCopyOption.ATOMIC_MOVE);
    deleteThoseOfOtherBuilds();
  }

  /** A process that uses one keeps its mapping. */
  private void deleteThoseOfOtherBuilds() throws IOException {
    try (var builds = Files.newDirectoryStream(folder.resolveSibling(""), Files::isDirectory)) {
      for (Path build : builds) {
        if (!build.equals(folder)) {
          Files.deleteIfExists(new StartupCache(build, classPath).file());
        }
      }
    }
  }
}
