package id.kabar.oneserver;

import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What backups, restores and upgrades do to the containers of a server folder. */
record Containers(ServerFolder folder, Compose compose, String whereToLook) {

  private static final Redirect NO_INPUT = Redirect.from(new File("/dev/null"));

  private static final List<String> UP = List.of("up", "--detach", "--wait", "--wait-timeout=1800");

  private static final String HAS_TABLES =
      "select to_regclass('public.flyway_schema_history') is not null";

  private static final String FIRST_MIGRATED_AT =
      "select extract(epoch from installed_on) from public.flyway_schema_history order by installed_rank limit 1";

  /** pg_restore cannot take a pipe as a file. The arguments are restore.sh and its own. */
  private static final String RESTORE_FROM_INPUT =
      """
      dump=$(mktemp) && trap 'rm -f "$dump"' EXIT && cat >"$dump" && bash -c "$1" restore.sh "${@:2}" "$dump"
      """;

  Containers(ServerFolder folder, Compose compose) {
    this(folder, compose, "see the output above, and `docker compose logs` in " + folder);
  }

  /** Builds a release's images from a copy of the settings, so that a failure changes nothing. */
  void build(Release release, Path work) throws IOException {
    var next = new ServerFolder(FolderOwner.leave(Files.createTempDirectory(work, "next")));
    for (String file : OwnersFiles.in(folder.path())) {
      if (file.matches("[^/]*\\.env")) {
        Files.copy(folder.path().resolve(file), next.path().resolve(file));
      }
    }
    next.install(release);
    check(
        compose.run(next, NO_INPUT, Redirect.INHERIT, "build"),
        "Failed to build the images of Kabar " + release.version());
  }

  /** The Compose files as one, with the variables of the env files. */
  JsonNode configuration() {
    String failure = "Cannot read the settings, and nothing was stopped";
    return JsonMapper.shared().readTree(output(failure, "config", "--format", "json"));
  }

  void startDatabases() {
    restartUnhealthy(Database.NOTIFICATIONS.container(), Database.ORDERS.container());
    run(
        "The databases did not start",
        UP,
        "--no-recreate",
        Database.NOTIFICATIONS.container(),
        Database.ORDERS.container());
  }

  /**
   * Starts everything, and waits until it is healthy.
   *
   * @param built whether {@link #build} ran; it ignores compose.override.yaml, which may change it
   */
  void start(boolean built) {
    restartUnhealthy("kafka", "order-service", "outbox-relay", "notification-service");
    run("The services did not start", UP, built ? new String[] {"--build"} : new String[0]);
  }

  /** {@code up} fails at once on such a container, although its last check may be minutes old. */
  private void restartUnhealthy(String... services) {
    List<String> health = health();
    for (String service : services) {
      if (health.contains(service + " unhealthy")) {
        run("Failed to restart " + service, List.of("restart", "--no-deps", service));
      }
    }
  }

  private List<String> health() {
    String[] ps = {"ps", "--format", "{{.Service}} {{.Health}}"};
    return output("Cannot list the containers", ps).lines().toList();
  }

  void stopServices() {
    run(
        "Failed to stop the services",
        List.of("stop", "order-service", "outbox-relay", "notification-service"));
  }

  void removeWithVolumes() {
    run("Failed to remove the containers", List.of("down", "--volumes", "--timeout=0"));
  }

  /** Whether its service has ever started on this database. */
  boolean hasTables(Database database) {
    return query(database, HAS_TABLES).equals("t");
  }

  /**
   * Identifies the databases by their first migration, which a restore keeps and a loss does not.
   */
  String lineage() {
    var lineage = new StringJoiner("/");
    for (Database database : Database.values()) {
      lineage.add(hasTables(database) ? query(database, FIRST_MIGRATED_AT) : "");
    }
    return lineage.toString();
  }

  String query(Database database, String sql) {
    String[] psql = {"exec", "-T", database.container(), "psql", "-XAtc", sql, database.url()};
    return output("Cannot query the database " + database, psql).strip();
  }

  void dump(Database database, Path file) {
    check(
        exec(
            database,
            NO_INPUT,
            Redirect.to(file.toFile()),
            "pg_dump",
            "--format=custom",
            database.url()),
        "Failed to dump the database " + database);
  }

  void restore(BackupFile backup, Release release, Path work, boolean shopRestored)
      throws IOException {
    for (Database database : Database.values()) {
      Terminal.info("Restoring the database %s", database);
      Path dump = work.resolve(database.dumpName());
      try (OutputStream bytes = Files.newOutputStream(dump)) {
        backup.read(database.dumpName(), bytes);
      }
      restore(database, dump, backup.time(), release, shopRestored);
    }
  }

  /** In the same transaction, the script declares the ledger's restore and pauses sending. */
  private void restore(
      Database database, Path dump, Instant time, Release release, boolean shopRestored) {
    List<String> ofOrders = shopRestored ? List.of("--shop-restored") : List.of();
    String[] command =
        Stream.of(
                List.of(
                    "bash", "-c", RESTORE_FROM_INPUT, "bash", release.read("databases/restore.sh")),
                database == Database.NOTIFICATIONS ? List.of("--declare") : ofOrders,
                List.of("--backup=" + time, database.url()))
            .flatMap(List::stream)
            .toArray(String[]::new);
    check(
        exec(database, Redirect.from(dump.toFile()), Redirect.DISCARD, command),
        "Failed to restore the database " + database);
  }

  /** It passes through the server folder, because a backup must not depend on another disk. */
  private String output(String failure, String... arguments) {
    try {
      Path output = Files.createTempFile(folder.path(), ".kabar", ".tmp");
      try {
        check(compose.run(folder, NO_INPUT, Redirect.to(output.toFile()), arguments), failure);
        return Files.readString(output);
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw ServerFolder.notWritten(folder.path(), e);
    }
  }

  private int exec(Database database, Redirect input, Redirect output, String... command) {
    return compose.run(
        folder, input, output, concat(List.of("exec", "-T", database.container()), command));
  }

  private void run(String failure, List<String> command, String... more) {
    check(compose.run(folder, NO_INPUT, Redirect.INHERIT, concat(command, more)), failure);
  }

  private static String[] concat(List<String> first, String... more) {
    return Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new);
  }

  private void check(int code, String failure) {
    if (code != 0) {
      throw new ServerFailed("%s; %s.".formatted(failure, whereToLook));
    }
  }
}
