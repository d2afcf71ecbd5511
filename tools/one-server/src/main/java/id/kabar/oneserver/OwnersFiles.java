package id.kabar.oneserver;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a server folder that no release has: settings, secrets, templates and plugins. */
final class OwnersFiles {

  /** With .env, this file makes a folder a server folder. */
  static final String LAST = "order-service.env";

  private static final List<String> FOLDERS = List.of("templates", "plugins", "secrets");

  private static final Pattern SETTINGS =
      Pattern.compile("[\\w.-]*\\.env|compose\\.override\\.ya?ml|Caddyfile");

  private OwnersFiles() {}

  /** Whether a relative path is one of them. No such path leads out of the folder. */
  static boolean includes(String path) {
    List<String> names = List.of(path.split("/", -1));
    return names.size() == 1
        ? SETTINGS.matcher(path).matches()
        : FOLDERS.contains(names.getFirst())
            && names.stream().noneMatch(name -> name.matches("\\.{0,2}") || name.contains("\0"));
  }

  /** Their relative paths. A symbolic link counts as its target. */
  static List<String> in(Path folder) throws IOException {
    List<String> found = new ArrayList<>(list(folder, folder, 1));
    for (String name : FOLDERS) {
      if (Files.isDirectory(folder.resolve(name))) {
        found.addAll(list(folder, folder.resolve(name), Integer.MAX_VALUE));
      }
    }
    return found;
  }

  private static List<String> list(Path folder, Path start, int depth) throws IOException {
    try (Stream<Path> files = Files.walk(start, depth, FOLLOW_LINKS)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> folder.relativize(file).toString())
          .filter(OwnersFiles::includes)
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Makes a server folder from a backup. It is recognized as one only after the last step. It gets
   * a new project name, so that it cannot reach the volumes of the folder that was backed up.
   */
  static void unpack(BackupFile backup, ServerFolder folder, Release release) throws IOException {
    folder.createFolders();
    String project = ServerFolder.newProject(folder.path());
    folder.write(
        ".env", EnvFile.with(backup.env(), "COMPOSE_PROJECT_NAME", project), ServerFolder.PRIVATE);
    folder.install(release);
    for (String file : backup.ownersFiles()) {
      if (!file.equals(".env") && !file.equals(LAST)) {
        unpack(backup, file, folder);
      }
    }
    unpack(backup, LAST, folder);
  }

  private static void unpack(BackupFile backup, String file, ServerFolder folder)
      throws IOException {
    Path target = folder.path().resolve(file);
    ServerFolder.createFolder(requireNonNull(target.getParent()), ServerFolder.READABLE_FOLDER);
    Path partial = FolderOwner.leave(Files.createTempFile(folder.path(), ".kabar", ".tmp"));
    try (OutputStream bytes = Files.newOutputStream(partial)) {
      backup.read(BackupFile.FOLDER + file, bytes);
    }
    boolean mounted = file.contains("/") && !List.of(HostSetup.FILE, HostSetup.SQL).contains(file);
    boolean readable = mounted || file.equals("Caddyfile");
    Files.setPosixFilePermissions(
        partial,
        PosixFilePermissions.fromString(readable ? ServerFolder.READABLE : ServerFolder.PRIVATE));
    Files.move(partial, target, ATOMIC_MOVE);
  }
}
