/**
 * Sends one email per order event. An event passes through {@code kafka}, {@code inbox}, {@code
 * sending}, {@code content} and {@code provider}.
 */
@NullMarked
package id.kabar.notification;

import org.jspecify.annotations.NullMarked;
