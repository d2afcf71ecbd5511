/**
 * Collects what providers know about emails, from webhooks and message searches. The formats are in
 * {@code provider}, the state changes in {@code store}.
 */
@NullMarked
package id.kabar.notification.webhooks;

import org.jspecify.annotations.NullMarked;
