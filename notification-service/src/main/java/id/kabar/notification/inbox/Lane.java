package id.kabar.notification.inbox;

/**
 * One of the inbox's queues, so that a backlog of large or bulk emails does not delay the others.
 * Every email enters a small lane. A claim moves one with large files or a large event without
 * claiming it, and an attempt moves one whose bodies turn out to be large.
 */
public enum Lane {
  SMALL,
  LARGE,
  SMALL_BULK,
  LARGE_BULK;

  public static Lane of(boolean large, boolean bulk) {
    if (bulk) {
      return large ? LARGE_BULK : SMALL_BULK;
    }
    return large ? LARGE : SMALL;
  }

  public boolean isLarge() {
    return this == LARGE || this == LARGE_BULK;
  }

  public boolean isBulk() {
    return this == SMALL_BULK || this == LARGE_BULK;
  }
}
