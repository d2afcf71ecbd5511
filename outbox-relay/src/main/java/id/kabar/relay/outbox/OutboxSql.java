package id.kabar.relay.outbox;

import id.kabar.support.database.SqlFile;

/**
 * The statements that publish the events of one order in the order of their commits, with any
 * number of relays (K-6): all of them are in one bucket, one worker at a time {@linkplain #LOCK
 * locks} it, and then {@linkplain #READ reads} it by position.
 *
 * <p>Sessions run in READ COMMITTED: each statement has a snapshot of its own.
 */
public final class OutboxSql {

  static final String SESSION = load(Outbox.class, "configure_session.sql");
  static final String LOCK = load(Outbox.class, "lock_buckets.sql");
  static final String READ = load(Outbox.class, "read_events.sql");
  static final String MARK_PUBLISHED = load(Outbox.class, "mark_published.sql");
  static final String REJECT = load(Outbox.class, "reject.sql");

  static final String PAYLOAD =
      """
      select payload
      from outbox_event
      where bucket = ? and position = ?
      """;

  /**
   * Sent together, because a round trip delays an event more than either statement does. They
   * remain two statements with a snapshot each.
   */
  static final String CLAIM = LOCK + ";" + READ;

  /** Sent together, for the same reason as {@link #CLAIM}. */
  static final String MARK_PUBLISHED_AND_COMMIT = MARK_PUBLISHED + "; commit";

  private OutboxSql() {}

  /**
   * Reads a statement from the owner's package and inserts the two shared rules: {@code
   * ${event_is_due}}, and {@code ${start_position}}, which has two parameters.
   */
  public static String load(Class<?> owner, String name) {
    return SqlFile.read(owner, name)
        .replace("${event_is_due}", SqlFile.read(Outbox.class, "event_is_due.sql"))
        .replace("${start_position}", SqlFile.read(Outbox.class, "start_position.sql"));
  }
}
