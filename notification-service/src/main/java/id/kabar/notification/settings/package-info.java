/** The settings that several packages share, and their validation at startup. */
@NullMarked
package id.kabar.notification.settings;

import org.jspecify.annotations.NullMarked;
