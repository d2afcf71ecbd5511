package id.kabar.spring;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.mail.MailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.ClassUtils;

/**
 * Replaces each {@link JavaMailSenderImpl} bean. Unlike an additional primary bean, this also
 * reaches qualified injection points and Actuator's health check.
 */
final class SenderReplacement
    implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

  private static final Log log = LogFactory.getLog(SenderReplacement.class);
  private static final String MOCKITO = "org.mockito.Mockito";

  private final BeanFactory beans;

  SenderReplacement(BeanFactory beans) {
    this.beans = beans;
  }

  /** Replaces the sender before a test's {@code @MockitoSpyBean} wraps it. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    return bean.getClass() == JavaMailSenderImpl.class && !isExempt(bean, name)
        ? new KabarMailSender((JavaMailSenderImpl) bean, beans, settings().direct())
        : bean;
  }

  /** The product of a {@code FactoryBean} gets only this callback. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Object result = postProcessBeforeInitialization(bean, name);
    if (result instanceof MailSender
        && !(result instanceof KabarMailSender)
        && !isExempt(result, name)) {
      log.warn(
          "The mail sender '"
              + name
              + "' has its own class, so it bypasses Kabar unless it delegates to a"
              + " JavaMailSenderImpl bean.");
    }
    return result;
  }

  private boolean isExempt(Object bean, String name) {
    return settings().exemptSenders().contains(name) || isMock(bean);
  }

  /** Mockito's mocks and spies have exactly the class that they replace. */
  private static boolean isMock(Object bean) {
    return ClassUtils.isPresent(MOCKITO, null)
        && Boolean.TRUE.equals(
            new SpelExpressionParser()
                .parseExpression("T(" + MOCKITO + ").mockingDetails(#root).isMock()")
                .getValue(bean));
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
