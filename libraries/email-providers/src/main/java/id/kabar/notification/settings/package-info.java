/**
 * The settings of the sender and of the providers in general. notification-service adds its own to
 * this package, whose name is part of the plugins' API.
 */
@NullMarked
package id.kabar.notification.settings;

import org.jspecify.annotations.NullMarked;
