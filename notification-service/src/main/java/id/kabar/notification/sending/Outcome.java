package id.kabar.notification.sending;

import id.kabar.notification.inbox.Result;

/**
 * The result of an attempt, with its metric tag.
 *
 * @param called whether the provider's state was updated from a call
 */
record Outcome(String tag, Result result, boolean called) {}
