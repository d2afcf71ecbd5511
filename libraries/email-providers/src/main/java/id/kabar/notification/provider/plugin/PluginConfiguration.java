package id.kabar.notification.provider.plugin;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Adds the components of plugin jars to the application context. */
@Configuration(proxyBeanMethods = false)
@Import(PluginRegistrar.class)
class PluginConfiguration {}
