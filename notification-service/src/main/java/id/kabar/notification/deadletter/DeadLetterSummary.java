package id.kabar.notification.deadletter;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter with what support staff need to recognize it.
 *
 * @param kind such as {@code receipt}; null if the record has no known type
 * @param customer masked
 */
record DeadLetterSummary(
    @JsonUnwrapped DeadLetter letter,
    @Nullable String kind,
    @Nullable String orderNumber,
    @Nullable String customer) {}
