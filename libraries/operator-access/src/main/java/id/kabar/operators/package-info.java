/** Authenticates the operators of all services. The operators' routes are in the services. */
@NullMarked
package id.kabar.operators;

import org.jspecify.annotations.NullMarked;
