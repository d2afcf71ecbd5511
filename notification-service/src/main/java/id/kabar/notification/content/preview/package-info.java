/**
 * Shows an operator what the templates produce: previews, test emails, the gallery and the check
 * for {@code kabar doctor}.
 */
@NullMarked
package id.kabar.notification.content.preview;

import org.jspecify.annotations.NullMarked;
