/** Serves the checks of {@code kabar doctor}. A feature's own checks live with that feature. */
@NullMarked
package id.kabar.notification.diagnostics;

import org.jspecify.annotations.NullMarked;
