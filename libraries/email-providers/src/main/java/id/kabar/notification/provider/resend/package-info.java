/** Resend's email API and webhook. */
@NullMarked
package id.kabar.notification.provider.resend;

import org.jspecify.annotations.NullMarked;
