package id.kabar.notification.event;

import org.jspecify.annotations.Nullable;

/** What an email is made from. {@link StoredEvent#content} reads it from the stored form. */
public sealed interface Content {

  /** Whether order-service no longer has it. */
  boolean expired();

  /** The event's data, for the templates of its kind. */
  record Template(boolean expired) implements Content {}

  /** What the shop has written. order-service keeps it. */
  sealed interface Message extends Content {

    /** The stored size. */
    long bytes();

    @Override
    default boolean expired() {
      return bytes() == 0;
    }
  }

  /** A subject and bodies, from which Kabar builds the email. */
  record Fields(long bytes) implements Message {}

  /**
   * A finished email.
   *
   * @param messageId the Message-ID that the shop has written; null if Kabar sets one, as for a
   *     resend or a copy
   */
  record Mime(long bytes, @Nullable String messageId) implements Message {}
}
