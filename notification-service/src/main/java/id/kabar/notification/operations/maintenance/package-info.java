/** Deletes data that is past its retention. */
@NullMarked
package id.kabar.notification.operations.maintenance;

import org.jspecify.annotations.NullMarked;
