/**
 * Makes a Spring Boot application's mail sender write to {@code kabar_outbox}. It runs in that
 * application, and uses no other code of Kabar.
 */
@NullMarked
package id.kabar.spring;

import org.jspecify.annotations.NullMarked;
