/** Recognizes the formats of attached files. The services store and send them. */
@NullMarked
package id.kabar.support.files;

import org.jspecify.annotations.NullMarked;
