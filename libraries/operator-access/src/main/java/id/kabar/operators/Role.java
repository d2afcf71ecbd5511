package id.kabar.operators;

/** What an account may do. The names are also Spring Security roles. */
public enum Role {
  /** May do everything. */
  OPERATOR,
  /** May read, with addresses masked. */
  READER,
  /** May search for orders and resend their emails, in notification-service only. */
  SUPPORT
}
