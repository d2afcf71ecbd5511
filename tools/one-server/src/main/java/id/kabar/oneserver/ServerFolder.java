package id.kabar.oneserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.support.link.HostLink;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder of a production deployment: its settings, Kabar's own files and its containers. */
public final class ServerFolder {

  /** Written by {@link #install}, and never edited by the owner. */
  static final List<String> KABAR_FILES =
      List.of(
          "compose.yaml",
          "compose.base.yaml",
          "databases/orders.sql",
          "databases/notifications.sql");

  static final String PRIVATE = "rw-------";

  /** The containers run as other users than the owner. */
  static final String READABLE = "rw-r--r--";

  static final String READABLE_FOLDER = "rwxr-xr-x";

  static final String SUBNET = "KABAR_SUBNET";

  static final String PROFILES = "COMPOSE_PROFILES";

  private static final String ENV = ".env";

  private final Path path;

  ServerFolder(Path path) {
    this.path = path.toAbsolutePath().normalize();
  }

  /** Returns the server folder at this path; empty if it is another folder. */
  public static Optional<ServerFolder> find(Path path) {
    // Recognized without reading .env, so that a user who may not read it is told so.
    return Files.exists(path.resolve(ENV)) && Files.exists(path.resolve("order-service.env"))
        ? Optional.of(new ServerFolder(path))
        : Optional.empty();
  }

  /**
   * Returns the server folder at this path.
   *
   * @throws IllegalArgumentException if it is another folder
   */
  public static ServerFolder open(Path path) {
    return find(path)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s is not a server folder: .env or order-service.env is missing. Run the command in the folder that `kabar init` wrote, or name it with --folder."
                        .formatted(path.toAbsolutePath().normalize())));
  }

  public Path path() {
    return path;
  }

  public Path backups() {
    return path.resolve("backups");
  }

  public Path templates() {
    return path.resolve("templates");
  }

  /** Its services, for operator commands. */
  public ServerDeployment deployment() {
    return new ServerDeployment(this);
  }

  /** A project name that no other folder has, so that no other folder can reach its volumes. */
  public static String newProject(Path folder) {
    String name =
        String.valueOf(folder.toAbsolutePath().normalize().getFileName())
            .toLowerCase(Locale.ROOT)
            .replaceFirst("^kabar", "");
    String project = "kabar-%.20s-%08x".formatted(name, new SecureRandom().nextInt());
    return project.replaceAll("[^a-z0-9]+", "-");
  }

  /** The Compose project, which is the prefix of its containers, volumes and images. */
  public String project() {
    return variable("COMPOSE_PROJECT_NAME");
  }

  /** The release that its images are built from. */
  public Release release() {
    return new Release(Path.of(variable("KABAR_RELEASE")), variable("KABAR_VERSION"));
  }

  /** Whether its services reach this machine as localhost. */
  public boolean hasHostLink() {
    return HostLink.isAmong(variables().getOrDefault(PROFILES, ""));
  }

  /** The variables in {@code .env}. */
  public Map<String, String> variables() {
    return EnvFile.parse(read(ENV));
  }

  /** A variable that {@code .env} must have. */
  public String variable(String name) {
    String value = variables().get(name);
    if (value == null || value.isEmpty()) {
      throw new ServerFailed(
          "%s is missing from %s. Restore that line from your copy of the file."
              .formatted(name, path.resolve(ENV)));
    }
    return value;
  }

  /** Sets variables in {@code .env} in one step, and keeps its other lines. */
  public void set(Map<String, String> variables) {
    String text = read(ENV);
    for (var variable : variables.entrySet()) {
      text = EnvFile.with(text, variable.getKey(), variable.getValue());
    }
    write(ENV, text, PRIVATE);
  }

  /** Creates the subfolders that are missing, with these permissions whatever the umask is. */
  public void createFolders() {
    createFolder(path.resolve("templates"), READABLE_FOLDER);
    createFolder(path.resolve("plugins"), READABLE_FOLDER);
    createFolder(path.resolve("backups"), "rwx------");
    createFolder(path.resolve("secrets"), "rwx------");
  }

  /** Creates the folder and its parents, where they are missing. */
  static void createFolder(Path folder, String permissions) {
    try {
      if (!Files.isDirectory(folder)) {
        createFolder(requireNonNull(folder.getParent()), READABLE_FOLDER);
        FolderOwner.leave(Files.createDirectory(folder));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(permissions));
      }
    } catch (IOException e) {
      throw notWritten(folder, e);
    }
  }

  /** Replaces Kabar's own files and selects the release. The containers are not touched. */
  public void install(Release release) {
    Map<String, String> files = new LinkedHashMap<>();
    for (String file : KABAR_FILES) {
      files.put(file, file.equals("compose.yaml") ? resource(file) : release.read(file));
    }
    if (variables().getOrDefault(SUBNET, "").isEmpty()) { // any change would replace its network
      files.put("compose.yaml", resource("compose.yaml").replaceFirst("\\{ipam: .*}", "{}"));
    }
    files.forEach((file, text) -> write(file, text, READABLE));
    set(Map.of("KABAR_RELEASE", release.root().toString(), "KABAR_VERSION", release.version()));
  }

  /**
   * Runs {@code docker compose} for up to five minutes, and returns its output.
   *
   * @throws ServerFailed if it fails
   */
  public String compose(String... arguments) {
    return Programs.output(path, composeCommand(arguments)).strip();
  }

  /** {@code docker compose}, for callers that redirect its streams or wait longer. */
  public ProcessBuilder composeProcess(String... arguments) {
    return new ProcessBuilder(composeCommand(arguments)).directory(path.toFile());
  }

  /** Compose prefers the shell's variables to {@code .env}; they could select another project. */
  private List<String> composeCommand(String... arguments) {
    List<String> overriding = new ArrayList<>(variables().keySet());
    overriding.addAll(
        List.of(
            "COMPOSE_PROJECT_NAME",
            "COMPOSE_FILE",
            "COMPOSE_ENV_FILES",
            "COMPOSE_DISABLE_ENV_FILE"));
    overriding.retainAll(System.getenv().keySet());
    List<String> command = new ArrayList<>();
    if (!overriding.isEmpty()) {
      command.add("env");
      overriding.forEach(name -> command.addAll(List.of("-u", name)));
    }
    // With --project-name, Compose would ignore the files, and `stop` would fail if a container is
    // missing.
    command.addAll(List.of("docker", "compose"));
    command.addAll(List.of(arguments));
    return command;
  }

  String read(String file) {
    try {
      return Files.readString(path.resolve(file));
    } catch (IOException e) {
      throw new ServerFailed(
          "Cannot read %s: %s. Run the command as the owner of the folder."
              .formatted(path.resolve(file), e),
          e);
    }
  }

  /** Replaces the file atomically, with these permissions whatever the umask is. */
  void write(String file, String text, String permissions) {
    Path target = path.resolve(file);
    try {
      Path parent = requireNonNull(target.getParent());
      createFolder(parent, READABLE_FOLDER);
      Path temporary = Files.createTempFile(parent, ".kabar", ".tmp");
      try {
        Files.writeString(FolderOwner.leave(temporary), text);
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(permissions));
        // After `sudo kabar upgrade`, the owner must still be able to read .env.
        if (Files.exists(target) && !Files.getOwner(target).equals(Files.getOwner(temporary))) {
          Files.setOwner(temporary, Files.getOwner(target));
        }
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException e) {
      throw notWritten(target, e);
    }
  }

  /** Deletes a symbolic link, not its target. */
  static void deleteRecursively(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.toList().reversed()) {
        Files.delete(file);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  static ServerFailed notWritten(Path file, IOException cause) {
    return new ServerFailed(
        "Cannot write %s: %s. Check the free space and who owns the folder.".formatted(file, cause),
        cause);
  }

  static String resource(String name) {
    try (InputStream text = requireNonNull(ServerFolder.class.getResourceAsStream(name), name)) {
      return new String(text.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
