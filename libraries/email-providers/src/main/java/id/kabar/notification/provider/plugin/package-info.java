/** Loads a shop's own providers from jars in a folder. */
@NullMarked
package id.kabar.notification.provider.plugin;

import org.jspecify.annotations.NullMarked;
