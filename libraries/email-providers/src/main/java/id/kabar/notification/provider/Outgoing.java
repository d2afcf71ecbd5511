package id.kabar.notification.provider;

import org.jspecify.annotations.Nullable;

/** An email for one recipient, in one of the two forms that providers take. */
public sealed interface Outgoing permits Email, RawEmail {

  String from();

  String to();

  @Nullable String replyTo();

  /** Whether it must not be tracked: it may contain a secret link, or its recipient has refused. */
  boolean confidential();

  /** Whether it goes to a list of subscribers, so that the provider's unsubscribes apply. */
  boolean bulk();
}
