package id.kabar.notification.operations.support;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An entry of an order's history.
 *
 * @param step a stable code
 * @param email null for a step of the order itself
 * @param detail technical data, such as a Kafka offset or a message id
 * @param plain the step in the words of support staff; null if it is only technical
 * @param by the account that has acted; null if Kabar, the shop or the provider has
 */
record Step(
    Instant at,
    String step,
    String text,
    @Nullable UUID email,
    @Nullable String detail,
    @Nullable String plain,
    @Nullable String by) {}
