package id.kabar.spring;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.mail.MailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/**
 * Replaces each {@link JavaMailSenderImpl} bean. Unlike an additional primary bean, this also
 * reaches qualified injection points and Actuator's health check.
 */
final class SenderReplacement implements BeanPostProcessor, PriorityOrdered {

  private static final Log log = LogFactory.getLog(SenderReplacement.class);

  private final BeanFactory beans;

  SenderReplacement(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean.getClass() == JavaMailSenderImpl.class) {
      // Resolved on first use, so that a sender does not come to depend on the database's beans.
      return new KabarMailSender(
          (JavaMailSenderImpl) bean,
          () -> beans.getBean(Payloads.class),
          () -> beans.getBean(Outbox.class));
    }
    if (bean instanceof MailSender && !(bean instanceof KabarMailSender)) {
      log.warn(
          "The mail sender '"
              + name
              + "' has its own class, so it bypasses Kabar unless it delegates to a"
              + " JavaMailSenderImpl bean.");
    }
    return bean;
  }

  /** Runs before a proxy hides the bean's class. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }
}
