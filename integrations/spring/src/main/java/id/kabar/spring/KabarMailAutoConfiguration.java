package id.kabar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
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
@ConditionalOnBooleanProperty(name = "kabar.mail.enabled", matchIfMissing = true)
@EnableConfigurationProperties(KabarMailSettings.class)
public final class KabarMailAutoConfiguration {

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
  Payloads kabarPayloads(KabarMailSettings settings, ObjectProvider<EmailLabeler> labeler) {
    return new Payloads(settings.salt(), labeler);
  }

  @Bean
  @Lazy(false) // on H2, creating the table would commit the first sender's transaction
  @DependsOnDatabaseInitialization
  Outbox kabarOutbox(KabarMailSettings settings, BeanFactory beans, TransactionPhases phases) {
    String name = settings.dataSource();
    var outbox =
        new Outbox(
            name == null ? beans.getBean(DataSource.class) : beans.getBean(name, DataSource.class),
            phases);
    outbox.createIfInMemory();
    return outbox;
  }
}
