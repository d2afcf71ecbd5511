/**
 * Validates an event and composes its email. This package holds the types with which a plugin adds
 * a kind of email. Its subpackages are {@code preview}, {@code compose}, {@code brands}, {@code
 * variables}, {@code kinds} and {@code templates}, and each uses only those after it.
 */
@NullMarked
package id.kabar.notification.content;

import org.jspecify.annotations.NullMarked;
