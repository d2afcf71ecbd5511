/** Reads the addresses and the parts of an email that the shop has written. */
@NullMarked
package id.kabar.notification.provider.mime;

import org.jspecify.annotations.NullMarked;
