package id.kabar.notification.provider.plugin;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Custom providers.
 *
 * @param directory Folder whose jars are loaded at startup. A relative path starts at the working
 *     directory, which is {@code /app} in the image.
 */
@ConfigurationProperties("email.plugins")
record PluginSettings(@DefaultValue("plugins") String directory) {}
