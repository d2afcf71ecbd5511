package id.kabar.notification.operations.support.deadletters;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.operations.support.list.EmailRows;
import id.kabar.notification.orderservice.OrderDirectory.EmailRecipient;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter with what support staff need to recognize it.
 *
 * @param kind such as {@code receipt}; null if the record has no known type
 * @param key the shop's key of a requested email
 * @param standalone whether the email is known to have no order; {@code orderId} is then its own id
 * @param copy whether it is the shop's copy of an email
 * @param customer the recipient, masked
 * @param messageId what to search a mail server's log for; only for an unknown outcome of this
 *     event
 * @param mayHaveArrived whether it is open and the provider may have accepted its email
 * @param handled as in its email's history
 * @param message what names a message in the list of emails; null if that is not known
 */
record DeadLetterSummary(
    @JsonUnwrapped DeadLetter letter,
    @Nullable String kind,
    @Nullable String key,
    boolean standalone,
    @Nullable String orderNumber,
    boolean copy,
    @Nullable String customer,
    @Nullable String messageId,
    boolean mayHaveArrived,
    boolean handled,
    @Nullable MessageTitle message) {

  record MessageTitle(
      @Nullable String subject, @JsonProperty("private") boolean isPrivate, boolean ccOrBcc) {}

  DeadLetterSummary with(EmailRows.@Nullable Addressed addressed, boolean subjects) {
    if (addressed == null) {
      return this;
    }
    EmailRecipient request = addressed.request();
    var title =
        request == null || !request.message()
            ? null
            : new MessageTitle(
                subjects ? request.shownSubject() : null,
                request.isPrivate(),
                !copy && request.ccOrBcc());
    return new DeadLetterSummary(
        letter,
        kind,
        key,
        standalone,
        orderNumber,
        copy,
        addressed.otherRecipient() == null ? customer : addressed.otherRecipient(),
        messageId,
        mayHaveArrived,
        handled,
        title);
  }

  DeadLetterSummary asCopyTo(@Nullable String recipient) {
    return new DeadLetterSummary(
        letter,
        kind,
        key,
        standalone,
        orderNumber,
        true,
        recipient,
        messageId,
        mayHaveArrived,
        handled,
        message);
  }
}
