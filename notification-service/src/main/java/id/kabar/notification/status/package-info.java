/** The facts of an email, its state, and who acts next. It only reads. */
@NullMarked
package id.kabar.notification.status;

import org.jspecify.annotations.NullMarked;
