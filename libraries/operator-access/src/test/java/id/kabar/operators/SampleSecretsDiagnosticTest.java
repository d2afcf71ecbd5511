package id.kabar.operators;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operators.diagnostics.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class SampleSecretsDiagnosticTest {

  @ParameterizedTest
  @CsvSource({
    "OPERATOR_USERS_SARI_PASSWORD, replace-with-a-long-random-value, account",
    "OPERATOR_USERS_SARI_PASSWORD, replace-with-another-value, account",
    "OPERATOR_USERS_SARI_PASSWORD, replace-with-a-third-value, account",
    "OPERATOR_USERS_SARI_PASSWORD, a-long-random-password, account",
    "OPERATOR_PASSWORD, choose-one, account",
    "OPERATOR_PASSWORD, the password of the user operator, account",
    "ORDERS_SHOP_OUTBOX_PASSWORD, change-me, orders.shop-outbox.password",
    "NOTIFICATION_ORDERS_OAUTH2_CLIENTSECRET, replace-with-the-secret, oauth2.client-secret",
    "EMAIL_POSTMARK_WEBHOOK_CREDENTIALS, 'a:b,user:password', webhook-credentials",
    "EMAIL_WEBHOOKS_SECRETS, whsec_a2FiYXIgZW1haWwtc3R1Yg==, email.webhooks.secrets"
  })
  void reportsASampleWithoutItsAccountOrValue(String variable, String sample, String subject) {
    assertThat(findings(variable, sample))
        .singleElement()
        .asString()
        .contains("WARNING", subject)
        .doesNotContainIgnoringCase("sari", sample);
  }

  @Test
  void acceptsAnyOtherValue() {
    assertThat(findings("OPERATOR_PASSWORD", "change-me-9f3c1e7a55d0b2c4")).isEmpty();
    assertThat(findings("SPRING_MAIL_PASSWORD", "a,,${unresolved}")).isEmpty();
    assertThat(findings("SPRING_MAIL_PASSWORD", "")).isEmpty();
  }

  private static List<Finding> findings(String variable, String value) {
    var environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource("systemEnvironment", Map.of(variable, value)));
    var operators = Binder.get(environment).bindOrCreate("operator", OperatorSettings.class);
    return new SampleSecretsDiagnostic(operators, environment).run();
  }
}
