package id.kabar.notification.deadletter;

/**
 * Who acts next on an email. The list, the order's page and the chat alert are views of this. For a
 * failed email, the SQL function {@code dead_letter_status} decides it.
 */
public enum NextActor {
  /** It is sent automatically, once sending is active. */
  KABAR,
  /** Nothing happens until support, an operator or the shop acts. */
  PERSON,
  /** It is finished. */
  NOBODY
}
