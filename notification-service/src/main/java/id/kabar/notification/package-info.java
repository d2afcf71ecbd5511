/**
 * Sends one email per order event. An event passes through {@code consumer}, {@code store}, {@code
 * delivery}, {@code content} and {@code provider}.
 */
@NullMarked
package id.kabar.notification;

import org.jspecify.annotations.NullMarked;
