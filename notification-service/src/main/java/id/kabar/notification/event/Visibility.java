package id.kabar.notification.event;

/** Who may see the content of an email. */
public enum Visibility {
  /** Its recipient and support. */
  ORDINARY,
  /** Only its recipient: the shop has tied the message to no order, so it may hold a secret. */
  PRIVATE,
  /** Only its recipient, and only until it expires. */
  SECRET;

  public boolean isConfidential() {
    return this != ORDINARY;
  }
}
