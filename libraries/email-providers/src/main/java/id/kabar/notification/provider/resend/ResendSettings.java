package id.kabar.notification.provider.resend;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Resend.
 *
 * @param url Base URL of Resend's API.
 * @param apiKey API key. Sending access is sufficient.
 */
@ConfigurationProperties("email.resend")
record ResendSettings(@DefaultValue("https://api.resend.com") URI url, @Nullable String apiKey) {

  @Override
  public String toString() {
    return "ResendSettings[url=" + url + "]";
  }
}
