/** Sends emails through Resend's API. */
@NullMarked
package id.kabar.notification.provider.resend;

import org.jspecify.annotations.NullMarked;
