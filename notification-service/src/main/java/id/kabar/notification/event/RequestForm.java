package id.kabar.notification.event;

import id.kabar.notification.provider.conversion.SenderForm;

/**
 * What earlier attempts have decided about an email's request. A request that is repeated under an
 * idempotency key must be identical.
 *
 * @param sender changes when the provider rejects the sender
 * @param formerBodies whether a missing body is derived as by version 0.5.0, whose attempt the
 *     provider may have accepted
 */
public record RequestForm(SenderForm sender, boolean formerBodies) {

  /** The form of a first attempt, and of a preview. */
  public static final RequestForm FIRST = new RequestForm(SenderForm.OWN, false);
}
