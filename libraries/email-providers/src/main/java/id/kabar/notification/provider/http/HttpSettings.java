package id.kabar.notification.provider.http;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The generic HTTP provider at {@code email.url}.
 *
 * @param path Path to which emails are posted.
 * @param credentialsHeader Name of the header that carries the credentials.
 * @param credentials Complete value of the authentication header, for example {@code Bearer
 *     abc123}.
 * @param idempotentUrl The value of {@code email.url}, if that endpoint drops a request whose
 *     {@code Idempotency-Key} it has already accepted. Kabar then repeats a call whose response was
 *     lost. For any other URL, an operator decides.
 */
@ConfigurationProperties("email.http")
record HttpSettings(
    @DefaultValue("/v1/messages") String path,
    @DefaultValue("Authorization") String credentialsHeader,
    @Nullable String credentials,
    @Nullable URI idempotentUrl) {

  @Override
  public String toString() {
    return "HttpSettings[path=" + path + "]";
  }
}
