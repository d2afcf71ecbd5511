package id.kabar.notification.event;

/**
 * What earlier attempts have decided about an email's request. A request that is repeated under an
 * idempotency key must be identical.
 *
 * @param configuredSender whether the provider has rejected the message's own sender or reply
 *     address, so that the brand's replace them
 * @param formerBodies whether a missing body is derived as by version 0.5.0, whose attempt the
 *     provider may have accepted
 */
public record RequestForm(boolean configuredSender, boolean formerBodies) {

  /** The form of a first attempt, and of a preview. */
  public static final RequestForm FIRST = new RequestForm(false, false);
}
