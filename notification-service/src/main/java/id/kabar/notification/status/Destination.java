package id.kabar.notification.status;

/** Which of its order's addresses an email went to. */
public enum Destination {
  /** Also for an email that does not follow its order's address. */
  CURRENT,
  FORMER,
  /** Its calls went to both, or the address of one is not known. */
  EITHER;

  /** Whether the situation concerns an address that a correction has replaced. */
  public boolean isBeforeCorrection(Situation situation) {
    return this == FORMER && situation.concernsOneAddress();
  }

  /** Whether the email was sent, and either address may have it. */
  public boolean isDuringCorrection(Situation situation) {
    return this == EITHER && (situation == Situation.SENT || situation == Situation.DELIVERED);
  }

  Destination or(Destination other) {
    return this == other ? this : EITHER;
  }
}
