package id.kabar.oneserver.command;

import id.kabar.oneserver.ServerFolder;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Selects a server folder. It is mixed into the root command, and all commands inherit it. */
public final class FolderOption {

  @Option(
      names = "--folder",
      scope = ScopeType.INHERIT,
      paramLabel = "FOLDER",
      description =
          "Server folder that `kabar init` wrote. Default: the current folder, if it is one.")
  private @Nullable Path folder;

  /** The value of the option. */
  public Optional<Path> named() {
    return Optional.ofNullable(folder);
  }

  /** The named folder, or else the server folder that contains the working directory. */
  public Optional<ServerFolder> selected() {
    if (folder != null) {
      return Optional.of(ServerFolder.open(folder));
    }
    for (Path each = Path.of("").toAbsolutePath(); each != null; each = each.getParent()) {
      Optional<ServerFolder> found = ServerFolder.find(each);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** For commands that work only on a server folder. */
  public ServerFolder required() {
    return selected().orElseGet(() -> ServerFolder.open(Path.of("")));
  }
}
