/** Reads the tags, metadata and vendors' options from the headers of a shop's MIME message. */
@NullMarked
package id.kabar.notification.provider.options;

import org.jspecify.annotations.NullMarked;
