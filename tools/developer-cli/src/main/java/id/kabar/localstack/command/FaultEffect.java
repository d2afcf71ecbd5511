package id.kabar.localstack.command;

import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Locale;

/**
 * What happens to payments during a fault. Each query counts from a time of its database's clock.
 */
enum FaultEffect {
  /** Zero while an event is pending that the last payment may have written. */
  PUBLISHED(
      "orders",
      "events were published",
      """
      select count(*)
      from outbox_archive, period
      where created_at >= began
        and not exists (select from outbox_event where created_at between began and ended)
      """),

  /** Without a fault, an event is pending for milliseconds. */
  BACKLOG(
      "orders",
      "events have waited in the outbox for more than 5 s",
      """
      select count(*)
      from outbox_event, period
      where created_at between began and now() - interval '5 seconds'
      """),

  PROVIDER_FAILURE(
      "notifications",
      "attempts to call the provider failed",
      """
      select count(*)
      from attempt, period
      where at >= began
        and cause = 'PROVIDER_UNAVAILABLE'
      """);

  private static final String PERIOD =
      "with period (began, ended) as (values (?::timestamptz, ?::timestamptz))\n";

  private final String database;
  private final String description;
  private final String query;

  FaultEffect(String database, String description, String query) {
    this.database = database;
    this.description = description;
    this.query = query;
  }

  /**
   * Runs the payments, waits for this effect and prints its count.
   *
   * @throws ServerFailed if it has not occurred within the timeout
   */
  void awaitAfter(Runnable payments, LocalDeployment deployment, Duration timeout) {
    try (Connection connection = deployment.connect(database);
        PreparedStatement counting = connection.prepareStatement(PERIOD + query)) {
      counting.setObject(1, now(connection));
      payments.run();
      counting.setObject(2, now(connection));
      if (!Polling.until(timeout, Duration.ofMillis(250), () -> count(counting) > 0)) {
        throw new ServerFailed(
            "Timed out after %s s waiting until %s.".formatted(timeout.toSeconds(), description));
      }
      Terminal.info("%s %s.", count(counting), description);
    } catch (SQLException e) {
      throw unreadable(e);
    }
  }

  private static OffsetDateTime now(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select now()")) {
      row.next();
      return row.getObject(1, OffsetDateTime.class);
    }
  }

  private long count(PreparedStatement counting) {
    try (ResultSet row = counting.executeQuery()) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw unreadable(e);
    }
  }

  private ServerFailed unreadable(SQLException e) {
    return new ServerFailed(
        "Failed to read the %s database: %s".formatted(database, e.getMessage()), e);
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
