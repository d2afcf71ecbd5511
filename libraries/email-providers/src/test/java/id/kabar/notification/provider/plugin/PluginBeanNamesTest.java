package id.kabar.notification.provider.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.AnnotatedGenericBeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

class PluginBeanNamesTest {

  @Test
  void qualifiesADefaultNameOnlyIfAnotherClassHasIt() {
    var beans = new DefaultListableBeanFactory();
    var component = new AnnotatedGenericBeanDefinition(StringBuilder.class);
    assertThat(new PluginBeanNames().generateBeanName(component, beans)).isEqualTo("stringBuilder");

    beans.registerBeanDefinition("stringBuilder", component);
    assertThat(new PluginBeanNames().generateBeanName(component, beans)).isEqualTo("stringBuilder");

    beans.registerBeanDefinition("stringBuilder", new RootBeanDefinition(Object.class));

    assertThat(new PluginBeanNames().generateBeanName(component, beans))
        .isEqualTo("java.lang.StringBuilder");
  }
}
