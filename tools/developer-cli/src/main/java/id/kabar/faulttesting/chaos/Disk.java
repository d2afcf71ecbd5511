package id.kabar.faulttesting.chaos;

import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A small file system for a server's data that can be filled. Requires root.
 *
 * @param folder where it is mounted
 */
record Disk(Path folder) {

  private static final String NAME = "kabar-chaos";

  /**
   * Mounts it.
   *
   * @throws ServerFailed if mounting is not permitted
   */
  void mount() {
    Programs.output("mkdir", "-p", folder.toString());
    Programs.output("mount", "-t", "tmpfs", "-o", "size=768m", NAME, folder.toString());
  }

  /** Writes until no space is left. */
  void fill() {
    Programs.run(List.of("dd", "if=/dev/zero", "bs=1M", "of=" + folder.resolve("ballast")));
  }

  void free() {
    Programs.output("rm", "-f", folder.resolve("ballast").toString());
  }

  /** Does nothing if it is not mounted; also cleans up after a killed run. */
  void unmount() {
    try {
      if (Files.exists(folder) && Files.getFileStore(folder).name().equals(NAME)) {
        Programs.output("umount", "-l", folder.toString()); // a process may still be exiting
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
