package id.kabar.relay.outbox;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.outbox.Claim.Event;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;

/** The outbox as a worker's session sees it; the statements are {@link OutboxSql}. */
public final class Outbox implements AutoCloseable {

  /** An event that Kafka has stored. */
  public record Confirmed(Event event, int partition, long offset) {}

  /**
   * An event that cannot be published as it is.
   *
   * @param permanent whether a retry is useless, so that the event is parked at once
   */
  public record Rejected(Event event, String reason, boolean permanent) {}

  static final int BUCKETS = 64;

  /** Payloads up to this many bytes are read with their row, larger ones one at a time. */
  private static final int SMALL_PAYLOAD = 4096;

  /** Enough to find a due event, unless very many wait behind a rejected one. */
  private static final long SEARCH_LIMIT = 100_000;

  /** The error of {@link OutboxSql#MARK_PUBLISHED} when it does not find all given events. */
  private static final String DIVISION_BY_ZERO = "22012";

  private final Connection connection;
  private final Watermarks watermarks;

  /**
   * How many events of a bucket a claim searches. No limit after a claim that reached it and found
   * nothing due: an open transaction can hold the watermark back, and the next claim would search
   * the same events again.
   */
  private long searchLimit = SEARCH_LIMIT;

  // What the current claim has read
  private final long[] released = new long[BUCKETS];
  private long safe;
  private int claimed;

  /** Takes over the connection. */
  Outbox(Connection connection, Watermarks watermarks) {
    this.connection = connection;
    this.watermarks = watermarks;
  }

  /**
   * Opens a worker's dedicated session.
   *
   * @param relay part of the application name, by which the monitor counts the relays
   */
  public static Outbox open(
      JdbcConnectionDetails database,
      RelaySettings.Timeouts timeouts,
      String relay,
      Watermarks watermarks)
      throws SQLException {
    watermarks.reset();
    return new Outbox(
        DatabaseSession.open(database, timeouts, "outbox-relay-worker@" + relay), watermarks);
  }

  /**
   * Locks up to {@code buckets} buckets with due events, and reads those events: the transaction
   * stays open and holds the locks until {@link #markPublished} or {@link #rollback()}.
   *
   * @param size events at most, divided over the buckets
   * @param bytes payload at most, divided likewise, though a bucket always yields one event
   */
  public Claim claim(int buckets, int size, long bytes) throws SQLException {
    Watermarks.Starts starts = watermarks.starts();
    connection.setAutoCommit(false);
    try (PreparedStatement statement = connection.prepareStatement(OutboxSql.CLAIM)) {
      statement.setObject(1, starts.released());
      statement.setObject(2, starts.positions());
      statement.setLong(3, searchLimit);
      statement.setLong(4, searchLimit);
      statement.setInt(5, buckets);
      statement.setBoolean(6, starts.wantTransaction());
      statement.setInt(7, SMALL_PAYLOAD);
      statement.setObject(8, starts.released());
      statement.setObject(9, starts.positions());
      statement.setLong(10, searchLimit);
      statement.setInt(11, size);
      statement.execute();
      int locked;
      try (ResultSet heads = statement.getResultSet()) {
        locked = readHeads(heads, starts);
      }
      statement.getMoreResults();
      try (ResultSet events = statement.getResultSet()) {
        Claim claim = read(events, locked, size, bytes);
        if (claim.events().isEmpty()) {
          searchLimit = locked > 0 ? Long.MAX_VALUE : SEARCH_LIMIT;
        }
        return claim;
      }
    }
  }

  /** Moves the watermarks to each bucket's first due event; returns how many buckets are locked. */
  private int readHeads(ResultSet heads, Watermarks.Starts starts) throws SQLException {
    int locked = 0;
    boolean first = true;
    while (heads.next()) {
      if (first) { // the same in each row
        safe = watermarks.safe(starts, heads.getLong(5), heads.getLong(6));
        first = false;
      }
      int bucket = heads.getInt(1);
      released[bucket] = heads.getLong(2);
      long head = heads.getLong(3);
      boolean nothingDue = heads.wasNull();
      watermarks.nothingDueBefore(
          bucket, nothingDue ? Long.MAX_VALUE : head, released[bucket], safe);
      watermarks.seen(head);
      if (heads.getBoolean(4)) {
        locked++;
      }
    }
    return locked;
  }

  /**
   * Each bucket has the same share, so that neither many events nor large payloads in one starve
   * the others.
   */
  private Claim read(ResultSet rows, int locked, int size, long bytes) throws SQLException {
    List<Event> events = new ArrayList<>();
    int share = Math.max(1, size / Math.max(1, locked));
    boolean full = false;
    boolean byteLimited = false;
    int bucket = -1;
    int taken = 0;
    long room = 0;
    while (rows.next()) {
      if (rows.getInt(1) != bucket) {
        bucket = rows.getInt(1);
        taken = 0;
        room = bytes / locked;
      }
      room -= rows.getInt(8);
      if (taken > 0 && room < 0) { // left out, and all behind it, which must not overtake it
        full = true;
        byteLimited = true;
        continue;
      }
      events.add(event(rows));
      taken++;
      full |= taken >= share;
    }
    claimed = events.size();
    return new Claim(events, locked, full, byteLimited);
  }

  private Event event(ResultSet row) throws SQLException {
    int bucket = row.getInt(1);
    long position = row.getLong(2);
    watermarks.seen(position);
    byte[] payload = row.getBytes(7);
    return new Event(
        bucket,
        position,
        row.getObject(3, UUID.class),
        row.getString(4),
        row.getString(5),
        row.getString(6),
        payload == null ? largePayload(bucket, position) : payload,
        row.getString(9),
        row.getObject(10, OffsetDateTime.class).toInstant(),
        row.getString(11));
  }

  private byte[] largePayload(int bucket, long position) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(OutboxSql.PAYLOAD)) {
      statement.setInt(1, bucket);
      statement.setLong(2, position);
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        return row.getBytes(1);
      }
    }
  }

  /**
   * Moves the confirmed events, and no others, to the archive, and commits.
   *
   * @throws ClaimedEventsChanged when not exactly these events were there; nothing is committed
   */
  public void markPublished(List<Confirmed> confirmed, boolean keepPayload) throws SQLException {
    markPublished(OutboxSql.MARK_PUBLISHED_AND_COMMIT, confirmed, keepPayload);
    if (confirmed.size() == claimed) { // else the next claim finds out what is left
      for (Confirmed one : confirmed) {
        int bucket = one.event().bucket();
        watermarks.nothingDueBefore(bucket, one.event().position() + 1, released[bucket], safe);
      }
    }
  }

  /**
   * Marks events published and rejected before they are sent, and undoes both; the locks stay.
   *
   * @throws SQLException when the database does not allow either change
   */
  public void testMarking(List<Event> events, boolean keepPayload) throws SQLException {
    Savepoint claimed = connection.setSavepoint();
    markPublished(
        OutboxSql.MARK_PUBLISHED,
        events.stream().map(event -> new Confirmed(event, 0, 0)).toList(),
        keepPayload);
    connection.rollback(claimed);
    reject(List.of(new Rejected(events.getFirst(), "test", false)), 1);
    connection.rollback(claimed);
  }

  private void markPublished(String sql, List<Confirmed> confirmed, boolean keepPayload)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setObject(
          1, confirmed.stream().map(one -> one.event().ctid()).toArray(String[]::new));
      statement.setObject(2, confirmed.stream().mapToLong(one -> one.event().position()).toArray());
      statement.setObject(3, confirmed.stream().mapToInt(Confirmed::partition).toArray());
      statement.setObject(4, confirmed.stream().mapToLong(Confirmed::offset).toArray());
      statement.setBoolean(5, keepPayload);
      statement.setInt(6, confirmed.size());
      statement.execute();
    } catch (SQLException e) {
      throw DIVISION_BY_ZERO.equals(e.getSQLState())
          ? new ClaimedEventsChanged(confirmed.size())
          : e;
    }
  }

  /**
   * Counts a failed attempt of each event. It is retried later, or parked if the failure is
   * permanent or it has reached the given attempts. Not committed before {@link #markPublished}.
   *
   * @return the ids of those that are parked now
   */
  public List<UUID> reject(List<Rejected> rejected, int attempts) throws SQLException {
    List<UUID> parked = new ArrayList<>();
    if (rejected.isEmpty()) {
      return parked;
    }
    try (PreparedStatement statement = connection.prepareStatement(OutboxSql.REJECT)) {
      statement.setInt(1, attempts);
      statement.setObject(2, rejected.stream().mapToInt(one -> one.event().bucket()).toArray());
      statement.setObject(3, rejected.stream().mapToLong(one -> one.event().position()).toArray());
      statement.setObject(
          4, rejected.stream().map(one -> one.reason().replace('\0', ' ')).toArray(String[]::new));
      statement.setObject(5, rejected.stream().map(Rejected::permanent).toArray(Boolean[]::new));
      int counted = 0;
      try (ResultSet rows = statement.executeQuery()) {
        for (; rows.next(); counted++) {
          if (rows.getBoolean(2)) {
            parked.add(rows.getObject(1, UUID.class));
          }
        }
      }
      if (counted != rejected.size()) {
        throw new ClaimedEventsChanged(rejected.size());
      }
      return parked;
    }
  }

  public void rollback() throws SQLException {
    connection.rollback();
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }

  /** The outbox no longer holds exactly the claimed events; nothing is committed. */
  public static final class ClaimedEventsChanged extends SQLException {
    ClaimedEventsChanged(int expected) {
      super(expected + " events were to be marked published, but fewer were found");
    }
  }
}
