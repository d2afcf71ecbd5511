/** Sends emails through a generic JSON API. */
@NullMarked
package id.kabar.notification.provider.http;

import org.jspecify.annotations.NullMarked;
