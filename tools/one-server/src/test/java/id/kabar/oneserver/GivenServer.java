package id.kabar.oneserver;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A server folder of version 1.9.0 whose databases are strings. {@code OneServerIT} uses Docker.
 */
final class GivenServer implements Compose, InstantSource {

  final ServerFolder folder;
  final Map<String, String> databases = new HashMap<>();
  final List<String> steps = new ArrayList<>();

  /** The arguments of each call of Compose. */
  final List<List<String>> commands = new ArrayList<>();

  /** The step that fails. */
  String failing = "";

  /** Docker's last verdict on each container. */
  String health = "orders-db healthy\n";

  /** When the databases were first migrated. */
  String migratedAt = "1";

  /** Runs during each step. */
  Consumer<String> during = _ -> {};

  HostNetworks networks = new HostNetworks("", "", "");

  /** The Compose projects that run on this machine. */
  List<String> running = List.of();

  /** What compose.override.yaml adds to the output of {@code docker compose config}. */
  final ObjectNode override = JsonMapper.shared().createObjectNode();

  long freeBytes = Long.MAX_VALUE;

  /** How often the time of a backup was recorded; the failing step for that is "record". */
  int recordedBackups;

  private final Path root;
  private Instant now = Instant.parse("2026-12-01T00:00:00Z");

  GivenServer(Path root) throws IOException {
    this.root = root;
    folder = new ServerFolder(root.resolve("server"));
    folder.createFolders();
    folder.write(
        ".env",
        "COMPOSE_PROJECT_NAME=kabar-old\nSECRET=s\nPOSTGRES_PASSWORD=p\n",
        ServerFolder.PRIVATE);
    folder.write("order-service.env", "ORDERS_DEFAULT_CURRENCY=EUR\n", ServerFolder.PRIVATE);
    folder.write(
        "notification-service.env",
        "EMAIL_FROM=a@toko.example\nNOTIFICATION_ORDERS_URL=http://order-service:8080\n",
        ServerFolder.PRIVATE);
    folder.write("secrets/orders-key", "key", ServerFolder.READABLE);
    folder.write("templates/receipt/en/subject.txt", "Thanks", ServerFolder.READABLE);
    folder.install(release("1.9.0"));
    fill("first");
  }

  Release release(String version) throws IOException {
    Path release = root.resolve("kabar-" + version);
    Files.createDirectories(release.resolve("databases"));
    for (String file : ServerFolder.KABAR_FILES) {
      Files.writeString(release.resolve(file), version);
    }
    Files.writeString(release.resolve("databases/restore.sh"), "");
    return new Release(release, version);
  }

  void fill(String data) {
    databases.put("orders-db", data);
    databases.put("notifications-db", data);
  }

  Path backUp(@Nullable Integer keep) {
    Path file =
        new ServerBackup(
                folder, this, InstantSource.fixed(instant()), new Backups(folder, () -> freeBytes))
            .run(keep);
    steps.clear();
    return file;
  }

  void restore(Path file, Path target, String version) throws IOException {
    new ServerRestore(file, target, release(version), this, this)
        .run(true, false, () -> steps.add("duties"));
  }

  String upgrade(String version) throws IOException {
    return new ServerUpgrade(
            folder, this, _ -> steps.add("pull"), this, new Backups(folder, () -> freeBytes))
        .to(release(version));
  }

  /** Everything in backups/ but the lock and the marker of a pause. */
  List<Path> backups() throws IOException {
    try (Stream<Path> files = Files.list(folder.backups())) {
      return files
          .filter(file -> !file.endsWith(".lock") && !file.endsWith(".paused"))
          .sorted()
          .toList();
    }
  }

  @Override
  public HostNetworks networks() {
    return networks;
  }

  @Override
  public boolean isRunning(String project) {
    return running.contains(project);
  }

  /** Each backup is a day later than the previous one. */
  @Override
  public Instant instant() {
    now = now.plusSeconds(86_400);
    return now;
  }

  @Override
  public int run(ServerFolder on, Redirect input, Redirect output, String... arguments) {
    List<String> words = List.of(arguments);
    commands.add(words);
    if (words.contains("notifications-db") && words.toString().contains("last_backup")) {
      recordedBackups++;
      return failing.equals("record") ? 1 : 0;
    }
    String step =
        switch (words.getFirst()) {
          case "up" -> words.contains("orders-db") ? "start databases" : "start";
          case "exec" ->
              "%s %s%s"
                  .formatted(
                      words.get(3).replace("bash", "restore"),
                      words.get(2),
                      words.contains("--declare") ? " declared" : "");
          case "restart" -> "restart " + words.getLast();
          default -> words.getFirst();
        };
    if (!step.startsWith("psql") && !step.matches("ps|config")) {
      steps.add(step);
      during.accept(step);
    }
    try {
      if (step.equals("ps")) {
        write(output, health);
      } else if (step.equals("config")) {
        write(output, configuration(on));
      } else if (step.startsWith("psql") && words.get(5).contains("installed_on")) {
        write(output, migratedAt);
      } else if (step.startsWith("psql")) {
        write(output, databases.containsKey(words.get(2)) ? "t" : "f");
      } else if (step.startsWith("pg_dump")) {
        write(output, databases.getOrDefault(words.get(2), ""));
      } else if (step.startsWith("restore") && !step.equals(failing)) {
        databases.put(words.get(2), Files.readString(requireNonNull(input.file()).toPath()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return step.equals(failing) ? 1 : 0;
  }

  static void mount(ObjectNode configuration, Path source, String target) {
    configuration
        .withArray("/services/notification-service/volumes")
        .addObject()
        .put("type", "bind")
        .put("source", source.toString())
        .put("target", target);
  }

  private String configuration(ServerFolder folder) {
    ObjectNode root = override.deepCopy();
    root.withObject("/services/notification-service/environment")
        .put("EMAIL_TEMPLATES", "/templates");
    mount(root, folder.path().resolve("templates"), "/templates");
    for (String service : List.of("order-service", "notification-service")) {
      EnvFile.parse(folder.read(service + ".env"))
          .forEach(root.withObject("/services/" + service + "/environment")::put);
    }
    return root.toString();
  }

  private static void write(Redirect output, String text) throws IOException {
    Files.writeString(requireNonNull(output.file()).toPath(), text);
  }
}
