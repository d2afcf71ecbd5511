/**
 * The built-in kinds of email and the items that they list, the registry that validates events, and
 * the example events.
 */
@NullMarked
package id.kabar.notification.content.kinds;

import org.jspecify.annotations.NullMarked;
