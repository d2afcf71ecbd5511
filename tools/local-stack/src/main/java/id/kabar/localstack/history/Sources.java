package id.kabar.localstack.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.history.Fact.DeadLetter;
import id.kabar.localstack.history.Fact.Delivery;
import id.kabar.localstack.history.Fact.TopicRecord;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServiceClient;
import java.net.URI;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/**
 * Running databases, a running broker and a running provider, from which a history is collected.
 *
 * @param orders JDBC URL of the database with orders and outbox
 * @param notifications JDBC URL of the database with processed events and dead letters
 * @param user who may read both, with this password
 * @param kafka bootstrap servers
 * @param provider base URL of the email stub
 */
public record Sources(
    String orders,
    String notifications,
    String user,
    String password,
    String kafka,
    String provider) {

  private static final JsonMapper JSON = JsonMapper.shared();

  // The columns of each statement are named like the components of its fact.
  private static final String ORDERS =
      """
      select id, status, total_amount as amount, created_at as "createdAt", paid_at as "paidAt"
      from orders
      """;

  // One statement, so that an event which is being settled is seen once and not in neither place.
  // What an operator put back from the archive is told of by its first publication.
  private static final String EVENTS =
      """
      select id, position, aggregate_id as "aggregateId", event_type as type,
        payload::text as payload, created_at as "createdAt",
        json_build_object('stage', case when parked_at is null then 'pending' else 'parked' end,
          'attempts', attempts, 'error', last_error) as stage
      from outbox_event
      where replayed_at is null
      union all
      select id, position, aggregate_id, event_type, payload::text, created_at,
        json_build_object('stage', 'archived',
          'publishedAt', published_at, 'partition', partition, 'offset', "offset")
      from outbox_archive
      where replayed_at is null
      order by position
      """;

  private static final String PROCESSED =
      """
      select event_id as "eventId", state, sent_at as "sentAt" from processed_event
      union all
      select event_id, 'WAITING', null from inbox
      """;

  private static final String DEAD_LETTERS =
      """
      select event_id as "eventId", state, cause, last_failed_at as "failedAt" from dead_letter
      """;

  private static final String RESENT = "select event_id from resend";

  /** Those of a local stack. */
  public static Sources of(LocalStack stack) {
    return new Sources(
        stack.jdbcUrl("orders"),
        stack.jdbcUrl("notifications"),
        PostgresServer.SUPERUSER,
        PostgresServer.SUPERUSER,
        stack.bootstrapServers(),
        stack.emailStub().toString());
  }

  /** What the provider did under each key; a stub without a journal forgets it when it dies. */
  public List<Delivery> inbox() {
    return account(URI.create(provider)).stream()
        .map(line -> (Delivery) JSON.readValue("{\"delivery\":%s}".formatted(line), Fact.class))
        .toList();
  }

  /** The same as the email stub tells it: a line of JSON for each key, which it gives in pages. */
  public static List<String> account(URI emailStub) {
    List<String> account = new ArrayList<>();
    String path = "/__admin/inbox/keys";
    String next = path;
    while (true) {
      String page = ServiceClient.of(emailStub).call("GET", next, null).orFail().text();
      if (page.isEmpty()) {
        return account;
      }
      account.addAll(page.lines().toList());
      String last = JSON.readTree(account.getLast()).required("key").asString();
      next = path + "?after=" + URLEncoder.encode(last, UTF_8);
    }
  }

  /**
   * Reads everything but the provider, who may be away.
   *
   * @param inbox what it did, as far as that is known
   */
  public History read(List<Delivery> inbox) {
    // Read from the last service to the first, so that no record is younger than the rows it is
    // compared with.
    List<Fact> facts = new ArrayList<>(inbox);
    try (Topics topics = new Topics(kafka)) {
      topics
          .progress()
          .forEach(
              (where, next) ->
                  facts.addFirst(new Fact.Progress(where.topic(), where.partition(), next)));
      facts.addAll(0, rows(notifications, "processed", PROCESSED));
      facts.addAll(0, rows(notifications, "dead-letter", DEAD_LETTERS));
      facts.addAll(0, topics.records());
    }
    // Emails that an operator has sent once more are nobody's promise, and no event's.
    Set<String> resent = Set.copyOf(texts(notifications, RESENT));
    facts.removeIf(fact -> !Collections.disjoint(fact.ids(), resent) || isOfABounce(fact));
    facts.addAll(0, rows(orders, "order", ORDERS));
    facts.addAll(0, rows(orders, "event", EVENTS));
    return new History(facts);
  }

  /** A letter about a bounce is about an email that was sent, and has no event in it. */
  private static boolean isOfABounce(Fact fact) {
    return switch (fact) {
      case DeadLetter letter -> "BOUNCED".equals(letter.cause());
      case TopicRecord record -> "BOUNCED".equals(record.headers().get(History.CAUSE));
      default -> false;
    };
  }

  private List<Fact> rows(String database, String kind, String sql) {
    String json = "select json_build_object('%s', fact) from (%s) fact".formatted(kind, sql);
    return texts(database, json).stream().map(row -> JSON.readValue(row, Fact.class)).toList();
  }

  private List<String> texts(String database, String sql) {
    try (Connection connection = DriverManager.getConnection(database, user, password);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> texts = new ArrayList<>();
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
      return texts;
    } catch (SQLException e) {
      throw new ServerFailed("%s cannot be read: %s".formatted(database, e.getMessage()), e);
    }
  }
}
