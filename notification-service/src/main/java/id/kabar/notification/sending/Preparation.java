package id.kabar.notification.sending;

import id.kabar.notification.event.Visibility;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.conversion.SenderForm;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An email that is ready for its call, or the outcome that takes the place of the call. */
sealed interface Preparation {

  /**
   * The complete email.
   *
   * @param nextSender to try if the provider rejects a message's own sender; null if there is none
   * @param brandSender whether a rejection of the sender may concern only the email's brand
   * @param listIds under which a later correction or erasure of its address would be listed
   */
  record Ready(
      Outgoing content,
      Visibility visibility,
      @Nullable SenderForm nextSender,
      boolean brandSender,
      List<UUID> listIds)
      implements Preparation {}

  /** The attempt ends without a call. */
  record Ended(Outcome outcome) implements Preparation {}
}
