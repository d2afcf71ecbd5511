/** Authenticates callers of the API and decides which orders they may access. */
@NullMarked
package id.kabar.orders.security;

import org.jspecify.annotations.NullMarked;
