/** Postmark's email API, message search and webhook. */
@NullMarked
package id.kabar.notification.provider.postmark;

import org.jspecify.annotations.NullMarked;
