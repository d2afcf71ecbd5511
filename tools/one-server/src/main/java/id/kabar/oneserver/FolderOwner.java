package id.kabar.oneserver;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** After a command with sudo, even an interrupted one, the owner's commands must still work. */
final class FolderOwner {

  private static final Integer ROOT = 0;

  private FolderOwner() {}

  /**
   * Gives a file or folder that root has just created to the owner of the enclosing folder, and
   * returns it.
   */
  static Path leave(Path path) throws IOException {
    Object owner = Files.getAttribute(requireNonNull(path.getParent()), "unix:uid");
    if (!ROOT.equals(owner) && ROOT.equals(Files.getAttribute(path, "unix:uid", NOFOLLOW_LINKS))) {
      Files.setAttribute(path, "unix:uid", owner, NOFOLLOW_LINKS);
    }
    return path;
  }
}
