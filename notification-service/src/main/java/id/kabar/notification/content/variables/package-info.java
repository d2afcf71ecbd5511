/** Derives a template's variables from an event, and formats them for the recipient. */
@NullMarked
package id.kabar.notification.content.variables;

import org.jspecify.annotations.NullMarked;
