package id.kabar.faulttesting.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.ShopDatabase.Row;
import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.ServerFailed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/**
 * A shop in a process of its own, which receives SIGKILL as soon as it has committed.
 *
 * @param committed the rows of its first transaction
 * @param uncommitted the rows of a second transaction, which is still open when it is killed
 */
public record KilledShop(ShopDatabase database, List<Row> committed, List<Row> uncommitted) {

  private static final String COMMITTED = "committed";
  private static final int SIGKILL_STATUS = 128 + 9;

  /**
   * Returns the id of the process that was killed.
   *
   * @throws ServerFailed if it did not confirm its commit, which may still have succeeded
   */
  public long run() {
    List<String> command =
        Java.command(
            "-Xmx64m", "-XX:TieredStopAtLevel=1", "-cp", Java.classPath(), getClass().getName());
    try {
      Process shop = new ProcessBuilder(command).redirectErrorStream(true).start();
      try (var input = shop.outputWriter(UTF_8);
          var output = shop.inputReader(UTF_8)) {
        // Not an argument, because it contains the password.
        input.append(JsonMapper.shared().writeValueAsString(this)).append('\n').flush();
        String last = "";
        for (String line; !last.equals(COMMITTED) && (line = output.readLine()) != null; ) {
          last = line;
        }
        shop.toHandle().destroyForcibly();
        if (shop.onExit().join().exitValue() != SIGKILL_STATUS || !last.equals(COMMITTED)) {
          throw new ServerFailed("The shop ended before it could be killed: " + last);
        }
        return shop.pid();
      }
    } catch (IOException e) {
      throw new ServerFailed("Failed to run the shop's process: " + e.getMessage(), e);
    }
  }

  /** The shop's process. It also ends when its parent does, which closes its input. */
  public static void main(String[] arguments) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    KilledShop shop = JsonMapper.shared().readValue(input.readLine(), KilledShop.class);
    try (Connection connection = shop.database.connect()) {
      connection.setAutoCommit(false);
      for (Row row : shop.committed) {
        row.insert(connection);
      }
      connection.commit();
      for (Row row : shop.uncommitted) {
        row.insert(connection);
      }
      System.out.println(COMMITTED);
      var _ = input.readLine();
    } catch (SQLException e) {
      System.out.println(String.valueOf(e.getMessage()).replace('\n', ' '));
    }
  }
}
