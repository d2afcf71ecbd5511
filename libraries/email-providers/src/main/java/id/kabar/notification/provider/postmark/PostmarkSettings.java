package id.kabar.notification.provider.postmark;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Postmark.
 *
 * @param url Base URL of Postmark's API.
 * @param serverToken Server API token, used for sending and for the message search.
 * @param messageStream ID of the transactional message stream.
 * @param webhookCredentials HTTP Basic credentials of the webhook, as {@code user:password}.
 *     Enables {@code /webhooks/postmark}. List two during a rotation.
 */
@ConfigurationProperties("email.postmark")
record PostmarkSettings(
    @DefaultValue("https://api.postmarkapp.com") URI url,
    @Nullable String serverToken,
    @DefaultValue("outbound") String messageStream,
    @DefaultValue List<String> webhookCredentials) {

  @Override
  public String toString() {
    return "PostmarkSettings[url=" + url + "]";
  }
}
