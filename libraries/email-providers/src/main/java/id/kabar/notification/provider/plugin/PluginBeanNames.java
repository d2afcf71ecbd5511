package id.kabar.notification.provider.plugin;

import java.util.Objects;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.annotation.AnnotationBeanNameGenerator;

/**
 * Names a plugin's component by its qualified class name if its default name is taken, so that a
 * class that Kabar gains later cannot stop the plugin from loading.
 */
final class PluginBeanNames extends AnnotationBeanNameGenerator {

  @Override
  protected String buildDefaultBeanName(
      BeanDefinition definition, BeanDefinitionRegistry registry) {
    String name = super.buildDefaultBeanName(definition, registry);
    String type = Objects.requireNonNull(definition.getBeanClassName());
    // The same class in two jars must still collide: only the code of the first would run.
    boolean takenByAnother =
        registry.containsBeanDefinition(name)
            && !type.equals(registry.getBeanDefinition(name).getBeanClassName());
    return takenByAnother ? type : name;
  }
}
