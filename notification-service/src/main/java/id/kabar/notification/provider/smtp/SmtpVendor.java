package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.ses.SesLinks;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An email service that takes metadata and options from the headers of an email. */
enum SmtpVendor {
  SES("email-smtp(-fips)?\\.[\\w-]+\\.(amazonaws\\.com|api\\.aws)"),
  POSTMARK(".+\\.postmarkapp\\.com"),
  SENDGRID(".+\\.sendgrid\\.net"),
  MAILGUN(".+\\.mailgun\\.org"),
  NONE(".*");

  private static final String KEY = "kabar_event_id";

  /**
   * Reaches customers who left the shop's newsletter. It also bypasses the lists of bounces and
   * spam reports: only SendGrid's API has a filter for unsubscribes alone.
   */
  private static final String SENDGRID_BYPASS =
      "\"bypass_list_management\":{\"settings\":{\"enable\":1}}";

  private static final String SENDGRID_UNTRACKED =
      """
      ,"clicktrack":{"settings":{"enable":0,"enable_text":false}}\
      ,"opentrack":{"settings":{"enable":0}},"ganalytics":{"settings":{"enable":0}}\
      """;

  /** As in "Ok: queued as 4F2A1", "OK id=1tA-0003" and "Ok 0100018c2f6e-7d1b-000000". */
  private static final Pattern ID_IN_REPLY =
      Pattern.compile(
          "(?i)(?:queued as |\\bid=|^250 (?:ok )?(?=[0-9a-f-]{32,}))<?([\\w.@=+/-]{1,200})");

  private final String hosts;

  SmtpVendor(String hosts) {
    this.hosts = hosts;
  }

  static SmtpVendor of(String host) {
    return Stream.of(values())
        .filter(vendor -> host.toLowerCase(Locale.ROOT).matches(vendor.hosts))
        .findFirst()
        .orElse(NONE);
  }

  /** The event id for delivery reports, and for SendGrid all options. */
  Map<String, String> metadata(UUID eventId, boolean confidential) {
    String json = "{\"" + KEY + "\":\"" + eventId + "\"}";
    return switch (this) {
      case SES -> Map.of("X-SES-MESSAGE-TAGS", KEY + "=" + eventId);
      case POSTMARK -> Map.of("X-PM-Metadata-" + KEY, eventId.toString());
      case SENDGRID -> {
        String filters = SENDGRID_BYPASS + (confidential ? SENDGRID_UNTRACKED : "");
        yield Map.of("X-SMTPAPI", "{\"unique_args\":" + json + ",\"filters\":{" + filters + "}}");
      }
      case MAILGUN -> Map.of("X-Mailgun-Variables", json);
      case NONE -> Map.of();
    };
  }

  /** Switches tracking off as far as the vendor allows; for SendGrid, {@link #metadata} does. */
  Email untracked(Email email) {
    return switch (this) {
      case SES -> SesLinks.untracked(email);
      case POSTMARK ->
          email.withHeader("X-PM-TrackLinks", "None").withHeader("X-PM-TrackOpens", "false");
      case MAILGUN ->
          email
              .withHeader("X-Mailgun-Track", "no")
              .withHeader("X-Mailgun-Track-Clicks", "no")
              .withHeader("X-Mailgun-Track-Opens", "no");
      case SENDGRID, NONE -> email;
    };
  }

  /**
   * The id under which the server's logs and reports list an accepted email.
   *
   * @param header the Message-ID, which is used if the reply contains no id
   */
  String messageId(String reply, String header) {
    if (this == MAILGUN) {
      return header.substring(1, header.length() - 1); // its reports omit the angle brackets
    }
    Matcher id = ID_IN_REPLY.matcher(reply);
    return id.find() ? id.group(1) : header;
  }
}
