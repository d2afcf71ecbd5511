package id.kabar.testservers;

import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP providers and report readers, wired and configured as in the service. */
public final class ProviderContext {

  private static final String PACKAGE = "id.kabar.notification.provider";

  private ProviderContext() {}

  @ConfigurationPropertiesScan({PACKAGE, "id.kabar.notification.settings"})
  static class Settings {}

  /** Every provider's URL is the given one, so that no test can reach a real provider. */
  public static AnnotationConfigApplicationContext start(String url, String... settings) {
    System.setProperty("aws.disableEc2Metadata", "true");
    var context = new AnnotationConfigApplicationContext();
    Stream.of(
            "email.url",
            "email.resend.url",
            "email.ses.url",
            "email.ses.sns-url",
            "email.postmark.url",
            "email.sendgrid.url",
            "mailgun.url")
        .forEach(name -> TestPropertyValues.of(name + "=" + url).applyTo(context));
    TestPropertyValues.of(
            "email.from=no-reply@shop.example", "email.connect-timeout=60s", "email.timeout=60s")
        .and(settings)
        .applyTo(context);
    context.registerBean(RestClient.Builder.class, () -> RestClient.builder());
    context.registerBean(JsonMapper.class, JsonMapper::shared);
    context.registerBean(Clock.class, Clock::systemUTC);
    context.registerBean(providerClass("CallLimits"), 64, Duration.ofSeconds(15));
    context.register(Settings.class, providerClass("HttpApi"));
    context.scan(
        Stream.of("http", "resend", "ses", "postmark", "sendgrid", "plugin")
            .map(name -> PACKAGE + "." + name)
            .toArray(String[]::new));
    context.refresh();
    return context;
  }

  /** By name, because the providers' own tests use this class. */
  private static Class<?> providerClass(String name) {
    return ClassUtils.resolveClassName(PACKAGE + "." + name, null);
  }
}
