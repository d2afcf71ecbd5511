/**
 * Loads each brand's settings, templates and fixed attachments, and reloads them when the shop's
 * folder changes.
 */
@NullMarked
package id.kabar.notification.content.brands;

import org.jspecify.annotations.NullMarked;
