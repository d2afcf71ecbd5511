/**
 * Authenticates the operators of all services, and finds a customer's address in stored data. The
 * operators' routes are in the services.
 */
@NullMarked
package id.kabar.operators;

import org.jspecify.annotations.NullMarked;
