package id.kabar.notification.delivery;

import id.kabar.notification.provider.Deadline;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.settings.EmailSettings;
import io.github.resilience4j.common.retry.configuration.RetryConfigCustomizer;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Sends one email: a few calls under the same idempotency key, so that the provider delivers once
 * however often it is asked. The gate hears how each call went.
 */
@Component
public class EmailCalls {

  private final EmailProvider provider;
  private final Gate gate;
  private final Retry retry;
  private final Duration deadline;

  EmailCalls(ListableBeanFactory ways, EmailSettings settings, Gate gate, RetryRegistry retries) {
    this.provider = chosen(ways, settings.provider());
    this.gate = gate;
    this.retry = retries.retry("email");
    this.deadline = settings.deadline();
  }

  /**
   * The numbers are settings. What may have been accepted is asked for again only where that makes
   * no second email.
   */
  @Bean
  @SuppressWarnings("unchecked") // the customizer hands out a raw builder
  static RetryConfigCustomizer emailRetry(EmailSettings settings) {
    return RetryConfigCustomizer.of(
        "email",
        retry ->
            retry.retryOnException(
                thrown ->
                    thrown instanceof EmailNotSent notSent
                        && notSent.failure().worthAnotherCall()
                        && (settings.remembers() || !notSent.failure().outcomeUnknown())));
  }

  private static EmailProvider chosen(ListableBeanFactory ways, String name) {
    String[] names = ways.getBeanNamesForType(EmailProvider.class, true, false);
    if (!List.of(names).contains(name)) {
      throw new InvalidConfigurationPropertyValueException(
          "email.provider", name, "It must be one of " + String.join(", ", names) + ".");
    }
    return ways.getBean(name, EmailProvider.class);
  }

  /** Sends an email at once, whatever the gate says: a person wants to see the answer. */
  public String test(Email email) {
    return Deadline.within(deadline, () -> provider.send(UUID.randomUUID(), email));
  }

  /**
   * Calls the provider until it has an answer worth keeping; takes a bounded time, always.
   *
   * @param probe whether this tests if the provider has recovered, which takes one call
   * @return the provider's id of the email
   * @throws EmailNotSent unless the provider said that it accepted the email
   */
  public String send(UUID key, Email email, boolean probe) {
    List<Failure> failures = new ArrayList<>();
    Supplier<String> next =
        () -> {
          if (!failures.isEmpty()) {
            if (gate.places() == 0) {
              throw new EmailNotSent(Failure.notCalled());
            }
            gate.takeTurns(1); // it does not wait: its claim runs out; later calls do
          }
          return call(key, email, probe, failures);
        };
    try {
      return probe ? next.get() : retry.executeSupplier(next);
    } catch (EmailNotSent e) {
      // one call that may have been accepted outweighs all clear refusals after it; that a further
      // call was not made says less than how the one before it ended
      boolean unknown = failures.stream().anyMatch(Failure::outcomeUnknown);
      throw new EmailNotSent(failures.getLast().withOutcomeUnknown(unknown));
    }
  }

  private String call(UUID key, Email email, boolean probe, List<Failure> failures) {
    long started = System.nanoTime();
    try {
      String id = Deadline.within(deadline, () -> provider.send(key, email));
      gate.accepted(Duration.ofNanos(System.nanoTime() - started), probe);
      return id;
    } catch (EmailNotSent e) {
      failures.add(e.failure());
      gate.failed(e, Duration.ofNanos(System.nanoTime() - started), probe);
      throw e;
    }
  }
}
