package id.kabar.notification.operations.alerts;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Messages about incidents in a chat channel.
 *
 * @param webhookUrl URL of a Slack-compatible incoming webhook. It is a secret. If unset, Kabar
 *     posts no alerts.
 * @param operatorUrl Address at which operators open the pages of notification-service, for the
 *     links in alerts.
 */
@ConfigurationProperties("notification.alerts")
record AlertSettings(@Nullable String webhookUrl, String operatorUrl) {

  /** Omits the secret, because this text may be logged. */
  @Override
  public String toString() {
    return "AlertSettings[operatorUrl=" + operatorUrl + "]";
  }
}
