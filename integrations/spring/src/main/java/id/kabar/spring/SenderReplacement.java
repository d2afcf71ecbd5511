package id.kabar.spring;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.mail.MailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/**
 * Replaces each {@link JavaMailSenderImpl} bean. Unlike an additional primary bean, this also
 * reaches qualified injection points and Actuator's health check.
 */
final class SenderReplacement
    implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

  private static final Log log = LogFactory.getLog(SenderReplacement.class);

  private final BeanFactory beans;

  SenderReplacement(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof MailSender) || settings().exemptSenders().contains(name)) {
      return bean;
    }
    if (bean.getClass() == JavaMailSenderImpl.class) {
      return new KabarMailSender((JavaMailSenderImpl) bean, beans, settings().direct());
    }
    if (!(bean instanceof KabarMailSender)) {
      log.warn(
          "The mail sender '"
              + name
              + "' has its own class, so it bypasses Kabar unless it delegates to a"
              + " JavaMailSenderImpl bean.");
    }
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (settings().direct()) {
      log.warn("kabar.mail.direct is set, so emails bypass Kabar and a crash can lose them.");
    }
    for (String name : settings().exemptSenders()) {
      if (!beans.containsBean(name)) {
        log.warn("kabar.mail.exempt-senders names '" + name + "', but no bean has that name.");
      }
    }
  }

  private KabarMailSettings settings() {
    return beans.getBean(KabarMailSettings.class);
  }

  /** Runs before a proxy hides the bean's class. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }
}
