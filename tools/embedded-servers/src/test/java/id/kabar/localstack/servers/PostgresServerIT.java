package id.kabar.localstack.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PostgresServerIT {

  @TempDir Path home;

  /** Its workers hold shared memory, which a new server on the same data refuses. */
  @Test
  void serverLeftBehindInTheMiddleOfAQueryIsEndedBeforeTheNextStarts() throws SQLException {
    PostgresServer leftBehind = server(Ports.free());
    leftBehind.start();
    CompletableFuture<Boolean> query =
        CompletableFuture.supplyAsync(() -> succeeds(leftBehind, "select pg_sleep(600)"));
    await()
        .until(
            () ->
                succeeds(
                    leftBehind,
                    "select 1 / count(*) from pg_stat_activity"
                        + " where query like '%pg_sleep(600)%' and pid <> pg_backend_pid()"));

    PostgresServer next = server(leftBehind.port());
    next.start();

    try {
      assertThat(leftBehind.isAlive()).isFalse();
      assertThat(query).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(false);
      assertThat(succeeds(next, "select 1")).isTrue();
    } finally {
      next.kill();
    }
  }

  @Test
  void shellInTheDataFolderSurvivesThePreparationOfAStart() throws IOException {
    Path data = Files.createDirectory(home.resolve("data"));
    Files.createFile(data.resolve("PG_VERSION"));
    Process shell = new ProcessBuilder("sh").directory(data.toFile()).start();
    try {
      server(Ports.free()).prepare();

      assertThat(OsProcess.find(shell.pid())).isPresent();
    } finally {
      shell.destroy();
    }
  }

  @Test
  void machineWithoutAnEmbeddedPostgresIsNamed() {
    assertThatThrownBy(() -> PostgresServer.unpacked("Darwin", "x86_64"))
        .isInstanceOf(ServerFailed.class)
        .hasMessage("There is no embedded PostgreSQL for Darwin on x86_64.");
  }

  private PostgresServer server(int port) {
    PostgresServer server = new PostgresServer(home, port, home.resolve("postgres.log"));
    server.diesWithThisJvm();
    return server;
  }

  private static boolean succeeds(PostgresServer server, String query) {
    try (Connection connection = server.connect("postgres");
        var statement = connection.createStatement()) {
      return statement.execute(query);
    } catch (SQLException refused) {
      return false;
    }
  }
}
