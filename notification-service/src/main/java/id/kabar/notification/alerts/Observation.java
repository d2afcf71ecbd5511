package id.kabar.notification.alerts;

/**
 * Whether the condition of an alert holds. A condition that cannot be determined has none.
 *
 * @param detail sentences for the message, made only of constants and counts
 */
record Observation(Alert alert, boolean holds, String detail) {}
