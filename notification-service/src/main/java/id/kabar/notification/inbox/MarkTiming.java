package id.kabar.notification.inbox;

/** When the ledger gets the mark "may be sent". It must precede the provider's acceptance. */
public sealed interface MarkTiming {

  /**
   * The claim writes the mark, which saves a statement per email. That is harmless only if every
   * email can be repeated under its idempotency key.
   *
   * @param provider the identity of the provider that may have the email from then on
   */
  record AtClaim(String provider) implements MarkTiming {}

  /** {@link MayBeSentMarks} writes it just before the last bytes of the email leave the process. */
  record AtHandover() implements MarkTiming {}
}
