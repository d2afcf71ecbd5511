package id.kabar.notification.event;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Whether an email is the shop's copy of another one, a resend, both or neither.
 *
 * @param sources the events of the emails that it copies and resends, in that order
 */
public record Lineage(boolean isCopy, boolean isResend, List<UUID> sources) {

  static final String COPY_OF = "copyOf";
  static final String RESEND_OF = "resendOf";

  static Lineage of(StoredEvent event) {
    return new Lineage(
        event.json().hasNonNull(COPY_OF),
        event.json().hasNonNull(RESEND_OF),
        Stream.of(COPY_OF, RESEND_OF)
            .flatMap(field -> Stream.ofNullable(event.uuid(field)))
            .toList());
  }

  static void validate(StoredEvent event) {
    String field = event.json().hasNonNull(COPY_OF) ? COPY_OF : RESEND_OF;
    if (event.json().hasNonNull(field) && event.uuid(field) == null) {
      throw new UnreadableRecord(field + " is not a UUID");
    }
  }

  public boolean isOriginal() {
    return !isCopy && !isResend;
  }
}
