package id.kabar.notification.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Settings that would break a guarantee stop the startup. */
class SettingsCheckTest {

  @Configuration(proxyBeanMethods = false)
  @EnableConfigurationProperties({EmailSettings.class, NotificationSettings.class})
  @Import(SettingsCheck.class)
  static class SettingsOnly {}

  private final ApplicationContextRunner service =
      new ApplicationContextRunner()
          .withInitializer(new ConfigDataApplicationContextInitializer())
          .withUserConfiguration(SettingsOnly.class);

  @Test
  void noSenderIsAssumed() {
    service
        .withSystemProperties("spring.config.location=classpath:/application.yaml")
        .run(
            context ->
                assertThat(context).getFailure().rootCause().hasMessageContaining("EMAIL_FROM"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no-reply@localhost                    | no-reply@localhost
          Café Müller <a@müller.example>        | Café Müller <a@xn--mller-kva.example>
          Toko Sari, Inc.<a@toko.example>       | "Toko Sari, Inc." <a@toko.example>
          "Toko Sari, Inc." <a@toko.example>    | "Toko Sari, Inc." <a@toko.example>
          a@toko.example (Toko Sari)            | Toko Sari <a@toko.example>
          """)
  void normalizesTheSender(String setting, String sender) {
    service
        .withPropertyValues("email.from=" + setting)
        .run(context -> assertThat(context.getBean(EmailSettings.class).from()).isEqualTo(sender));
  }

  @Test
  void acceptsTimeoutsWithoutAMatchingClaimLifetime() {
    service
        .withPropertyValues("email.timeout=30s")
        .run(context -> assertThat(context).hasNotFailed());
    service
        .withPropertyValues("email.provider=smtp", "email.connect-timeout=5s")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void rejectsAHoldWithoutAUnit() {
    service
        .withPropertyValues("notification.outage.dead-letter-after=60")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasStackTraceContaining("notification.outage.dead-letter-after")
                    .hasStackTraceContaining("as in 60s"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          email.from=Toko Sari                                     | email.from                         | name@domain
          email.from=Toko Sari a@toko.example                      | email.from                         | before the @
          email.from=a@toko.example, b@toko.example                | email.from                         | Set one sender
          email.from=Toko <a@toko..example>                        | email.from                         | invalid domain
          email.url=mail.example:8089                              | email.url                          | https://
          notification.redrive.rate=0                              | notification.redrive.rate          | Set it to at least 1
          notification.in-flight=0                                 | notification.in-flight             | Set it to at least 1
          email.rate-limit=-1                                      | email.rate-limit                   | or 0 for no limit
          email.rate-limit=0.09                                    | email.rate-limit                   | at least 0.1
          email.rate-limit=NaN                                     | email.rate-limit                   | at least 0.1
          notification.dead-letters.publish-timeout=10ms           | notification.dead-letters.publish-timeout | set at least 1s
          notification.ledger.retention=36d                        | notification.ledger.retention      | for 37 days
          notification.topics.retention=30d                        | notification.ledger.retention      | for 60 days
          email.connect-timeout=3s                                 | email.connect-timeout              | lower it
          """)
  void theServiceDoesNotStartAndSaysWhichValueToChange(
      String setting, String property, String reason) {
    service
        .withPropertyValues(setting)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .isInstanceOfSatisfying(
                        InvalidConfigurationPropertyValueException.class,
                        refusal -> {
                          assertThat(refusal.getName()).isEqualTo(property);
                          assertThat(refusal.getReason()).contains(reason);
                        }));
  }
}
