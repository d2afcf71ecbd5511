package id.kabar.oneserver;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** After a command with sudo, even an interrupted one, the owner's commands must still work. */
final class FolderOwner {

  private static final Integer ROOT = 0;

  private FolderOwner() {}

  /** Gives what root has created at and below this path to the owner of the enclosing folder. */
  static void leave(Path path) throws IOException {
    Object owner = Files.getAttribute(requireNonNull(path.getParent()), "unix:uid");
    if (ROOT.equals(owner)) {
      return;
    }
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.toList()) {
        if (ROOT.equals(Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS))) {
          Files.setAttribute(file, "unix:uid", owner, NOFOLLOW_LINKS);
        }
      }
    }
  }
}
