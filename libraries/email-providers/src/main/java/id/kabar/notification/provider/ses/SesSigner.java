package id.kabar.notification.provider.ses;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.RequiredSetting;
import id.kabar.notification.provider.Stage;
import java.net.URI;
import java.util.function.Consumer;
import org.springframework.http.HttpHeaders;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/** Signs SES requests with the AWS SDK's Signature Version 4 signer and credential providers. */
final class SesSigner {

  private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();
  private final AwsCredentialsProvider credentials;
  private final String region;

  SesSigner(AwsCredentialsProvider credentials, String region) {
    this.credentials = credentials;
    this.region = region;
  }

  static SesSigner of(SesSettings settings, String region) {
    if (settings.accessKeyId() == null && settings.secretAccessKey() == null) {
      // Refreshed in the background, so that a refresh does not use up a call's deadline.
      return new SesSigner(
          DefaultCredentialsProvider.builder().asyncCredentialUpdateEnabled(true).build(), region);
    }
    String advice = "Set both parts of the access key, or neither to use the AWS credential chain.";
    var key =
        AwsBasicCredentials.create(
            RequiredSetting.text("email.ses.access-key-id", settings.accessKeyId(), advice),
            RequiredSetting.text(
                "email.ses.secret-access-key", settings.secretAccessKey(), advice));
    return new SesSigner(StaticCredentialsProvider.create(key), region);
  }

  /** Returns what adds the signature to the headers of this request. */
  Consumer<HttpHeaders> sign(SdkHttpMethod method, URI url, byte[] body) {
    AwsCredentials identity = resolveCredentials();
    SdkHttpRequest signed =
        signer
            .sign(
                request ->
                    request
                        .identity(identity)
                        .request(SdkHttpRequest.builder().method(method).uri(url).build())
                        .payload(ContentStreamProvider.fromByteArrayUnsafe(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "ses")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region))
            .request();
    return headers -> signed.forEachHeader(headers::addAll);
  }

  private AwsCredentials resolveCredentials() {
    try {
      return credentials.resolveCredentials();
    } catch (SdkException e) {
      throw new EmailNotSent(
          FailureReport.noResponse(Stage.LOGIN, "Cannot obtain AWS credentials: " + e.getMessage())
              .withHint(FailureKind.ACCOUNT)
              .withSettings(
                  "the IAM role, or email.ses.access-key-id and email.ses.secret-access-key"));
    }
  }
}
