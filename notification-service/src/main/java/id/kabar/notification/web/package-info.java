/**
 * Sign-in, sessions, roles and error responses of the operator port. The routes for emails and dead
 * letters are in {@code operations}.
 */
@NullMarked
package id.kabar.notification.web;

import org.jspecify.annotations.NullMarked;
