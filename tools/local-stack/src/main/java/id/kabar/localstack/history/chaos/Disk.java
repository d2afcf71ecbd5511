package id.kabar.localstack.history.chaos;

import id.kabar.localstack.servers.Programs;
import id.kabar.localstack.servers.ServerFailed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A small file system of its own for a server's data, which can be full. Needs to be root.
 *
 * @param folder where it is mounted
 */
record Disk(Path folder) {

  private static final String NAME = "kabar-chaos";

  /**
   * Mounts it.
   *
   * @throws ServerFailed saying why that is not possible
   */
  void mount() {
    Programs.output("mkdir", "-p", folder.toString());
    Programs.output("mount", "-t", "tmpfs", "-o", "size=768m", NAME, folder.toString());
  }

  /** Writes until not a byte is left; of the last block, as much as there is room for. */
  void fill() {
    Programs.run(List.of("dd", "if=/dev/zero", "bs=1M", "of=" + folder.resolve("ballast")));
  }

  void free() {
    Programs.output("rm", "-f", folder.resolve("ballast").toString());
  }

  /** Does nothing if it is not mounted; a run that was killed has left it so. */
  void unmount() {
    try {
      if (Files.exists(folder) && Files.getFileStore(folder).name().equals(NAME)) {
        Programs.output("umount", "-l", folder.toString()); // whoever still ends there may
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
