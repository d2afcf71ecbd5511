/** Reads the bounce messages of mail servers from an IMAP mailbox, as delivery reports. */
@NullMarked
package id.kabar.notification.provider.bounces;

import org.jspecify.annotations.NullMarked;
