package com.example.mailgun;

import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.HttpEmailProvider;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;

/** Sends through Mailgun. Selected with {@code email.provider=mailgun}. */
@Component("mailgun")
@Lazy
final class MailgunProvider implements HttpEmailProvider {

  private final HttpApi api;
  private final URI messages;
  private final String apiKey;

  MailgunProvider(
      HttpApi api,
      @Value("${mailgun.url:https://api.mailgun.net}") URI url,
      @Value("${mailgun.domain}") String domain,
      @Value("${mailgun.api-key}") String apiKey) {
    this.api = api;
    this.messages = HttpApi.below(url, "/v3/" + domain + "/messages");
    this.apiKey = apiKey;
  }

  @Override
  public boolean supportsBrands() {
    return true;
  }

  @Override
  public boolean supportsAttachments() {
    return true;
  }

  @Override
  public boolean supportsInlineAttachments() {
    return true;
  }

  @Override
  public Optional<Duration> maxCallTime() {
    return Optional.of(api.timeoutWithoutKeys());
  }

  @Override
  public String send(UUID key, Email original, Handover handover) {
    // Mailgun takes an inline file's name as its content id, and a name is not a path.
    Email email = ContentIds.restrict(original, "[^/]+");
    var form = new LinkedMultiValueMap<String, Object>(); // sent as multipart/form-data
    form.add("from", email.from());
    form.add("to", email.to());
    form.add("subject", email.subject());
    form.add("text", email.text());
    form.add("html", email.html());
    form.add("v:" + DeliveryReport.METADATA_KEY, key.toString());
    email.headers().forEach((name, value) -> form.add("h:" + name, value));
    for (Attachment file : email.attachments()) {
      if (file.contentId() == null) {
        form.add("attachment", file);
      } else {
        form.add("inline", new Attachment(file.contentId(), file.contentType(), file.content()));
      }
    }
    if (email.confidential()) {
      form.add("o:tracking", "no");
      form.add("o:tracking-clicks", "no");
      form.add("o:tracking-opens", "no");
    }
    if (email.replyTo() != null) {
      form.add("h:Reply-To", email.replyTo());
    }

    ApiResponse response =
        api.submit(messages, headers -> headers.setBasicAuth("api", apiKey), form, handover);
    if (response.isSuccessful()) {
      return response.messageId("/id");
    }
    // Kabar classifies errors by status and text; a hint overrides that.
    boolean sandbox = response.status() == 400 && response.body().contains("Sandbox subdomains");
    throw new EmailNotSent(
        response
            .failure()
            .withHint(sandbox ? FailureKind.ACCOUNT : null)
            .withSettings("mailgun.api-key, mailgun.domain and mailgun.url"));
  }
}
