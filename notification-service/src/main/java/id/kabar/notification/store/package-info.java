/** What the packages that write the queue tables share: statement execution, causes, metrics. */
@NullMarked
package id.kabar.notification.store;

import org.jspecify.annotations.NullMarked;
