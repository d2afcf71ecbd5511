package id.kabar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.mail.MailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/** Routes the application's emails to {@code kabar_outbox}. */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.autoconfigure.mail.MailSenderAutoConfiguration",
      "org.springframework.boot.mail.autoconfigure.MailSenderAutoConfiguration"
    },
    beforeName = {
      "org.springframework.boot.actuate.autoconfigure.mail.MailHealthContributorAutoConfiguration",
      "org.springframework.boot.mail.autoconfigure.MailHealthContributorAutoConfiguration"
    })
public final class KabarMailAutoConfiguration {

  /** Also exists if the starter is disabled, so that the beans that use it still start. */
  @Bean
  EmailStatuses kabarEmailStatuses(ObjectProvider<Databases> databases) {
    return new EmailStatuses(databases);
  }

  @Configuration(proxyBeanMethods = false)
  // Spring Boot 3.4 lacks @ConditionalOnBooleanProperty, and would ignore it.
  @ConditionalOnProperty(name = "kabar.mail.enabled", havingValue = "true", matchIfMissing = true)
  @Conditional(SupportedSpringBoot.class)
  @EnableConfigurationProperties(KabarMailSettings.class)
  @Import(OutboxConfiguration.class)
  static final class Enabled {

    @Bean
    static TransactionPhases kabarTransactionPhases() {
      return new TransactionPhases();
    }

    @Bean
    static SenderReplacement kabarSenderReplacement(BeanFactory beans) {
      return new SenderReplacement(beans);
    }

    /** Spring Boot defines a sender only if a mail server is configured. */
    @Bean
    @ConditionalOnMissingBean(MailSender.class)
    JavaMailSenderImpl mailSender() {
      var sender = new JavaMailSenderImpl();
      sender.setDefaultEncoding(UTF_8.name());
      return sender;
    }

    @Bean
    @Lazy(false) // Spring creates no bean for an email that is sent during the shutdown
    UnprotectedSends kabarUnprotectedSends(KabarMailSettings settings, TransactionPhases phases) {
      return new UnprotectedSends(phases, settings.requireTransaction());
    }
  }
}
