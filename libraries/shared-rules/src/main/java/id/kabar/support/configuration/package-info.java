/**
 * The rules for a shop's settings and template files that a service applies at startup, and {@code
 * kabar upgrade} before it stops anything.
 */
@NullMarked
package id.kabar.support.configuration;

import org.jspecify.annotations.NullMarked;
