/**
 * Turns a queued event into its email. It renders the templates, or takes the message that the shop
 * has written.
 */
@NullMarked
package id.kabar.notification.content.compose;

import org.jspecify.annotations.NullMarked;
