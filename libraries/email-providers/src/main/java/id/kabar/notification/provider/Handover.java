package id.kabar.notification.provider;

/** Durably records that an email may be sent, so that a crash cannot cause a duplicate. */
@FunctionalInterface
public interface Handover {

  /** Records nothing: for test emails. */
  Handover NONE = () -> {};

  /**
   * Call on the sending thread at the last moment before the email may be accepted: before the
   * final dot in SMTP, before the request is complete in HTTP. Further calls have no effect.
   *
   * @throws HandoverDenied if the email must not be sent; close the connection without completing
   *     the email, and let the exception propagate
   */
  void begin();
}
