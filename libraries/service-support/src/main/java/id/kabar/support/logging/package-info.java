/** Logs the steps of an email, and keeps customers' data out of the logs. */
@NullMarked
package id.kabar.support.logging;

import org.jspecify.annotations.NullMarked;
