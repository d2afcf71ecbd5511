package id.kabar.operators;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reports the plain-text secrets that a manual has published. It names no account or value. */
record SampleSecretsDiagnostic(OperatorSettings operators, Environment environment)
    implements Diagnostic {

  private static final String SAMPLE =
      "replace-with-(a-long-random-value|another-value|a-third-value|the-secret)|a-long-random-password"
          + "|choose-one|change-me|user:password|whsec_a2FiYXIgZW1haWwtc3R1Yg=="
          + "|(the (password|secret) )?of (the user|the database|Kabar's|notification-service's) .*";

  /** Those whose value the owner chooses. A provider rejects a sample in place of its own key. */
  private static final List<String> SETTINGS =
      List.of(
          "orders.shop-outbox.password",
          "spring.datasource.password",
          "spring.mail.password",
          "email.smtp.oauth2.client-secret",
          "email.postmark.webhook-credentials",
          "email.webhooks.secrets",
          "notification.orders.oauth2.client-secret");

  @Override
  public String name() {
    return "secrets";
  }

  @Override
  public List<Finding> run() {
    var accounts = operators.all().values().stream().filter(it -> isSample(it.password()));
    String fix = "Replace it with a random value, as from `openssl rand -hex 16`.";
    return Stream.concat(
            accounts.limit(1).map(_ -> "The password of an operator or support account"),
            SETTINGS.stream().filter(this::hasSample))
        .map(it -> Finding.warning(it + " is a sample that Kabar's manual has published.", fix))
        .toList();
  }

  private boolean hasSample(String setting) {
    var values = Binder.get(environment).bind(setting, Bindable.listOf(String.class));
    return values.isBound() && values.get().stream().anyMatch(SampleSecretsDiagnostic::isSample);
  }

  private static boolean isSample(String secret) {
    return secret.strip().matches(SAMPLE);
  }
}
