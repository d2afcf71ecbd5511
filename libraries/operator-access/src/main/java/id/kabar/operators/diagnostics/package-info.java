/**
 * The checks behind {@code kabar doctor}: their contract, the route that runs them, and the checks
 * that several services share. Checks of one feature live with that feature.
 */
@NullMarked
package id.kabar.operators.diagnostics;

import org.jspecify.annotations.NullMarked;
