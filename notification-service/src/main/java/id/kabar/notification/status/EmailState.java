package id.kabar.notification.status;

/** Where an email is. {@link EmailFacts#nextActor} adds who acts on it. */
public enum EmailState {
  WAITING,
  SENDING,
  SENT,
  DELIVERED,
  BOUNCED,
  DEAD_LETTER,
  MISSING,
  DISCARDED,
  EXPIRED,
  ERASED,
  PRUNED
}
