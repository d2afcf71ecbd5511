/**
 * The interface of email providers, and one subpackage per protocol. A provider reports what
 * happened; the package {@code delivery} decides what follows.
 */
@NullMarked
package id.kabar.notification.provider;

import org.jspecify.annotations.NullMarked;
