package id.kabar.notification.sending;

import id.kabar.notification.inbox.Result;

/**
 * How one attempt to send an email has ended. Only {@code result} is stored.
 *
 * @param tag the value of the tag {@code outcome} of the metric {@code notification.email}
 * @param result the email's next state
 * @param called whether the provider's state was updated from a call; if not, a probe has tested
 *     nothing
 */
record Outcome(String tag, Result result, boolean called) {}
