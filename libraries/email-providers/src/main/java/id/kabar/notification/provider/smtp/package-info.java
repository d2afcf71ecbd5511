/** Sends emails through an SMTP server. */
@NullMarked
package id.kabar.notification.provider.smtp;

import org.jspecify.annotations.NullMarked;
