package id.kabar.notification.settings;

import java.net.URI;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * The email provider and the sender.
 *
 * @param provider Provider that sends the emails: {@code http}, {@code smtp}, {@code resend},
 *     {@code ses}, {@code postmark}, {@code sendgrid}, or the bean name of a custom provider.
 * @param fallbackProvider Provider for emails that are known to be unsent while the primary
 *     provider is unavailable or its quota is spent.
 * @param url Base URL of the {@code http} provider.
 * @param from Sender, as {@code address} or {@code Name <address>}. Required.
 * @param allowedSenders Further senders that a MIME message may keep in its From header: addresses,
 *     and domains such as {@code @toko.example}. The provider must accept them.
 * @param redirectTo For staging: address that receives every email, also secret ones, in place of
 *     its recipient.
 * @param connectTimeout Maximum time to connect to the provider.
 * @param timeout Maximum time for one call, including the whole response. If unset, an API without
 *     idempotency keys uses 10s; for SMTP see {@code email.smtp.timeout}.
 * @param idempotencyKeys Whether the provider supports idempotency keys, so that a call with an
 *     unknown outcome can be retried safely. If unset, it depends on the provider.
 * @param idempotencyKeyTtl Time for which the provider keeps an idempotency key. After it, a call
 *     with an unknown outcome is not retried.
 * @param retryUnknownAfter Delay after which an email with an unknown outcome is sent once more, at
 *     the risk of a duplicate. If unset, an operator decides.
 * @param rateLimit Maximum calls per second of all instances together, such as 0.5 for 30 per
 *     minute; at least 0.1, or 0 for no limit.
 * @param templates Folder with the shop's templates. If unset, the built-in templates are used.
 * @param language Locale for orders that specify none, or one without templates.
 * @param languages Languages of the built-in emails besides English and {@code email.language}: any
 *     of ar, de, es, fr, id, it, ja, nl, pl, pt and tr. If unset, only English and Indonesian are
 *     used.
 * @param timeZone Time zone of the dates in emails, such as {@code Asia/Jakarta}.
 */
@ConfigurationProperties("email")
public record EmailSettings(
    @DefaultValue("http") String provider,
    @Nullable String fallbackProvider,
    @DefaultValue("http://localhost:8089") URI url,
    String from,
    @DefaultValue List<String> allowedSenders,
    @Nullable String redirectTo,
    @DefaultValue("2s") Duration connectTimeout,
    @DefaultValue("3s") Duration timeout,
    @Nullable Boolean idempotencyKeys,
    @DefaultValue("24h") Duration idempotencyKeyTtl,
    @Nullable Duration retryUnknownAfter,
    @DefaultValue("0") double rateLimit,
    @DefaultValue Webhooks webhooks,
    @Nullable String templates,
    @DefaultValue("en-GB") Locale language,
    @DefaultValue List<String> languages,
    @DefaultValue("UTC") ZoneId timeZone) {

  public EmailSettings {
    from = validSender(from);
    allowedSenders = items(allowedSenders).map(EmailSettings::validAllowedSender).toList();
    redirectTo = redirectTo == null || redirectTo.isBlank() ? null : validRedirect(redirectTo);
  }

  /** The listed languages and the default one. As a locale, {@code de fr} would be de_FR. */
  public List<Locale> locales() {
    // Without a list, a new translation must not replace the shop's own English templates.
    return languages.isEmpty()
        ? List.of(Locale.of("id"))
        : Stream.concat(
                items(languages).map(tag -> Objects.requireNonNull(StringUtils.parseLocale(tag))),
                Stream.of(language))
            .toList();
  }

  /** Whether {@code email.allowed-senders} lists this address or its domain. */
  public boolean allowsSender(Mailbox sender) {
    return allowedSenders.stream()
        .anyMatch(
            it ->
                it.equalsIgnoreCase(sender.address())
                    || it.equalsIgnoreCase("@" + sender.domain()));
  }

  private static Stream<String> items(List<String> list) {
    return Stream.of(StringUtils.tokenizeToStringArray(String.join(",", list), ",; \t"));
  }

  private static String validAllowedSender(String item) {
    try {
      Assert.doesNotContain(item, "*", "Wildcards are not supported.");
      return item.startsWith("@")
          ? "@" + Mailbox.ofAddress("any" + item).domain()
          : Mailbox.ofAddress(item).address();
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigurationPropertyValueException(
          "email.allowed-senders",
          item,
          e.getMessage()
              + " List addresses and domains, such as billing@toko.example,@tea.example.");
    }
  }

  private static String validRedirect(String address) {
    try {
      return Mailbox.ofAddress(address.strip()).address();
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigurationPropertyValueException(
          "email.redirect-to",
          address,
          e.getMessage() + " Set one address, such as staging@toko.example.");
    }
  }

  private static String validSender(@Nullable String from) {
    if (from == null) {
      throw new IllegalArgumentException(
          "email.from (EMAIL_FROM) is required. Set the sender of your emails, such as Toko Sari <no-reply@toko.example>.");
    }
    try {
      return Mailbox.parse(from).quoted();
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigurationPropertyValueException(
          "email.from",
          from,
          e.getMessage() + " Set one sender, such as Toko Sari <no-reply@toko.example>.");
    }
  }

  /**
   * The port for delivery reports.
   *
   * @param port Port that serves only the webhooks and may be public. It binds to {@code
   *     server.address}, and is closed unless a provider's webhook credentials are set.
   * @param secrets Signing secret of Resend's webhook ({@code whsec_…}). Enables {@code
   *     /webhooks/resend} and {@code /webhooks/email}. List two during a rotation.
   */
  public record Webhooks(@DefaultValue("9083") int port, @DefaultValue List<String> secrets) {

    @Override
    public String toString() {
      return "Webhooks[port=" + port + "]";
    }
  }

  /** The distance between two calls of all instances; zero without a limit. */
  public Duration betweenCalls() {
    return rateLimit > 0 ? Duration.ofNanos(Math.round(1e9 / rateLimit)) : Duration.ZERO;
  }
}
