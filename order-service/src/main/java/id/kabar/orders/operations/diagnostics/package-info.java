/** Serves the checks of {@code kabar doctor}. A feature's own checks live with that feature. */
@NullMarked
package id.kabar.orders.operations.diagnostics;

import org.jspecify.annotations.NullMarked;
