/** Kinds of email and their content: validates an event and composes its email. */
@NullMarked
package id.kabar.notification.content;

import org.jspecify.annotations.NullMarked;
