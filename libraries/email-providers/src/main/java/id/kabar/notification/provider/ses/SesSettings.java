package id.kabar.notification.provider.ses;

import id.kabar.notification.provider.RequiredSetting;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Amazon SES.
 *
 * @param region AWS Region, for example {@code ap-southeast-3}. Defaults to {@code AWS_REGION}.
 * @param url Base URL of the SES API. Defaults to the endpoint of the Region.
 * @param accessKeyId Access key ID. If unset, the default credential chain of the AWS SDK is used.
 * @param secretAccessKey Secret of that access key.
 * @param configurationSet Configuration set that publishes events to SNS. Also used over SMTP.
 * @param topicArns ARNs of the SNS topics whose messages are trusted. Enables {@code
 *     /webhooks/ses}.
 * @param snsUrl Base URL from which SNS signing certificates are trusted and at which subscriptions
 *     are confirmed. Defaults to the endpoint of the topic's Region.
 */
@ConfigurationProperties("email.ses")
record SesSettings(
    @Nullable String region,
    @Nullable URI url,
    @Nullable String accessKeyId,
    @Nullable String secretAccessKey,
    @Nullable String configurationSet,
    @DefaultValue List<String> topicArns,
    @Nullable URI snsUrl) {

  static final String REGION_PATTERN = "[a-z]+(?:-[a-z]+)+-\\d+";

  URI sesEndpoint(String region) {
    return url == null ? regional("email", region) : RequiredSetting.url("email.ses.url", url);
  }

  URI snsEndpoint(String region) {
    return snsUrl == null
        ? regional("sns", region)
        : RequiredSetting.url("email.ses.sns-url", snsUrl);
  }

  private static URI regional(String service, String region) {
    return URI.create(
        "https://"
            + service
            + "."
            + region
            + (region.startsWith("cn-") ? ".amazonaws.com.cn" : ".amazonaws.com"));
  }

  @Override
  public String toString() {
    return "SesSettings[region=" + region + "]";
  }
}
