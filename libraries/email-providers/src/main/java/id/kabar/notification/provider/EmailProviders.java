package id.kabar.notification.provider;

import id.kabar.notification.settings.EmailSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.stereotype.Component;

/** The providers that {@code email.provider} and {@code email.fallback-provider} select. */
@Component
public class EmailProviders {

  /** For the wait before a call and the statements around it. */
  private static final Duration CLAIM_MARGIN = Duration.ofSeconds(10);

  private final SelectedProvider primary;
  private final @Nullable SelectedProvider fallback;
  private final Duration claimLifetime;

  EmailProviders(ListableBeanFactory beans, EmailSettings email, CallLimits limits) {
    this.primary =
        select(beans, "email.provider", email.provider(), email.idempotencyKeys(), email);
    String second = email.fallbackProvider();
    this.fallback =
        second == null || second.isBlank()
            ? null
            : select(beans, "email.fallback-provider", second, null, email);
    if (fallback != null && fallback.name().equals(primary.name())) {
      throw new InvalidConfigurationPropertyValueException(
          "email.fallback-provider", second, "It must differ from email.provider.");
    }
    this.claimLifetime =
        Stream.concat(
                Stream.of(limits.claimLifetime()),
                Stream.of(primary, fallback)
                    .filter(Objects::nonNull)
                    .map(each -> each.maxCallTime().plus(CLAIM_MARGIN)))
            .max(Comparator.naturalOrder())
            .orElseThrow();
  }

  private static SelectedProvider select(
      ListableBeanFactory beans,
      String setting,
      String value,
      @Nullable Boolean supportsKeys,
      EmailSettings email) {
    List<String> names =
        Stream.of(beans.getBeanNamesForType(EmailProvider.class, true, false)).sorted().toList();
    String name =
        names.stream()
            .filter(value.strip()::equalsIgnoreCase)
            .findFirst()
            .orElseThrow(
                () ->
                    new InvalidConfigurationPropertyValueException(
                        setting, value, "It must be one of " + String.join(", ", names) + "."));
    EmailProvider provider = beans.getBean(name, EmailProvider.class);
    boolean keys = supportsKeys == null ? provider.supportsIdempotencyKeys() : supportsKeys;
    return new SelectedProvider(
        name,
        provider,
        provider.maxCallTime().orElseGet(email::timeout),
        keys ? email.idempotencyKeyTtl() : Duration.ZERO,
        email.redirectTo());
  }

  public SelectedProvider primary() {
    return primary;
  }

  public Optional<SelectedProvider> fallback() {
    return Optional.ofNullable(fallback);
  }

  /** The primary provider, then the fallback if there is one. */
  public List<SelectedProvider> all() {
    return fallback == null ? List.of(primary) : List.of(primary, fallback);
  }

  /** {@code notification.ledger.claim-lifetime}, extended if the slowest call needs more. */
  public Duration claimLifetime() {
    return claimLifetime;
  }
}
