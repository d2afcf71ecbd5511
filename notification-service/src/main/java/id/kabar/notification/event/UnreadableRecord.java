package id.kabar.notification.event;

/** A record is not a valid event and never will be. */
public final class UnreadableRecord extends RuntimeException {

  public UnreadableRecord(String reason) {
    super(reason);
  }

  /** Returns the cause, which never quotes the record: it may contain personal data. */
  public String reason() {
    return String.valueOf(getMessage());
  }
}
