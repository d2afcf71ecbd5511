/** The failure policy of periodic tasks. */
@NullMarked
package id.kabar.support.tasks;

import org.jspecify.annotations.NullMarked;
