/**
 * The facts of an email, its state, and who acts next. It only reads. The table in
 * docs/reference/email-states.md maps the stored rows to each vocabulary.
 */
@NullMarked
package id.kabar.notification.status;

import org.jspecify.annotations.NullMarked;
