package id.kabar.notification.provider.smtp;

import static java.util.stream.Collectors.joining;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.options.JsonHeader;
import id.kabar.notification.provider.options.Tags;
import id.kabar.notification.provider.postmark.PostmarkTags;
import id.kabar.notification.provider.sendgrid.SendGridOptions;
import id.kabar.notification.provider.sendgrid.SendGridUnsubscribes;
import id.kabar.notification.provider.ses.SesHeaders;
import id.kabar.notification.provider.ses.SesLinks;
import id.kabar.support.mime.RawMessage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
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
  private static final String MAILGUN_VARIABLES = "X-Mailgun-Variables";
  private static final String MAILGUN_TAG = "X-Mailgun-Tag";

  /**
   * Reaches customers who left the shop's newsletter. It also bypasses the lists of bounces and
   * spam reports: only SendGrid's API has a filter for unsubscribes alone.
   */
  private static final String SENDGRID_BYPASS =
      "\"bypass_list_management\":{\"settings\":{\"enable\":1}}";

  private static final String SENDGRID_UNTRACKED =
      """
      "clicktrack":{"settings":{"enable":0,"enable_text":false}}\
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

  /** Whether it is known to ignore the addresses in To and Cc. */
  boolean deliversToEnvelopeOnly() {
    return this == SES || this == POSTMARK || this == SENDGRID;
  }

  /** The event id for delivery reports, and for SendGrid all options. */
  Map<String, String> metadata(UUID eventId, Outgoing email) {
    String json = "{\"" + KEY + "\":\"" + eventId + "\"}";
    return switch (this) {
      case SES -> Map.of(SesHeaders.TAGS, KEY + "=" + eventId);
      case POSTMARK -> Map.of("X-PM-Metadata-" + KEY, eventId.toString());
      case SENDGRID -> {
        String filters =
            Stream.of(
                    SendGridUnsubscribes.mayBypass(email) ? SENDGRID_BYPASS : "",
                    email.confidential() ? SENDGRID_UNTRACKED : "")
                .filter(it -> !it.isEmpty())
                .collect(joining(","));
        yield Map.of(
            SendGridOptions.HEADER, "{\"unique_args\":" + json + ",\"filters\":{" + filters + "}}");
      }
      case MAILGUN -> Map.of(MAILGUN_VARIABLES, json);
      case NONE -> Map.of();
    };
  }

  /** Merges {@link #metadata} with the values that the message has in the same header. */
  RawMessage withMetadata(UUID eventId, RawEmail email) {
    RawMessage message = withTags(email.message());
    for (var header : metadata(eventId, email).entrySet()) {
      String name = header.getKey();
      message =
          switch (this) {
            case SES ->
                message.with(
                    name,
                    SesHeaders.tags(email.message(), eventId).entrySet().stream()
                        .map(tag -> tag.getKey() + "=" + tag.getValue())
                        .collect(joining(", ")));
            case SENDGRID, MAILGUN -> new JsonHeader(message, name).add(header.getValue());
            case POSTMARK, NONE -> message.with(name, header.getValue());
          };
    }
    return this == POSTMARK ? message.with("X-PM-KeepID", "true") : message;
  }

  /**
   * Moves {@link Tags} to the vendor's headers. SES takes only the metadata, beside the event id.
   */
  private RawMessage withTags(RawMessage message) {
    return switch (this) {
      case SES -> Tags.hide(Tags.METADATA_HEADERS, message);
      case POSTMARK -> Tags.hide(Tags.HEADERS, PostmarkTags.inHeaders(message));
      case SENDGRID -> Tags.hide(Tags.HEADERS, SendGridOptions.inHeader(message));
      case MAILGUN -> Tags.hide(Tags.HEADERS, withMailgunsTags(message));
      case NONE -> message;
    };
  }

  /** Mailgun takes three tags, and its reports have the first 4 KB of the variables. */
  private static RawMessage withMailgunsTags(RawMessage message) {
    List<String> own = message.values(MAILGUN_TAG);
    List<String> added =
        Tags.of(message).tagsWithin(Math.max(0, 3 - own.size()), Tags.matching("[ -~]{1,128}"));
    RawMessage tagged =
        added.isEmpty()
            ? message
            : message.withAll(MAILGUN_TAG, Stream.concat(own.stream(), added.stream()).toList());
    return new JsonHeader(tagged, MAILGUN_VARIABLES).addMetadata("", 3_900);
  }

  /** Switches tracking off as far as the vendor allows; for SendGrid, {@link #metadata} does. */
  Email untracked(Email email) {
    return this == SES ? SesLinks.untracked(email) : untracked(email, Email::withHeader);
  }

  RawMessage untracked(RawMessage message) {
    return this == SES ? SesLinks.untracked(message) : untracked(message, RawMessage::with);
  }

  private <T> T untracked(T email, HeaderSetter<T> setter) {
    Map<String, String> headers =
        switch (this) {
          case POSTMARK -> Map.of("X-PM-TrackLinks", "None", "X-PM-TrackOpens", "false");
          case MAILGUN ->
              Map.of(
                  "X-Mailgun-Track",
                  "no",
                  "X-Mailgun-Track-Clicks",
                  "no",
                  "X-Mailgun-Track-Opens",
                  "no");
          case SES, SENDGRID, NONE -> Map.of();
        };
    T result = email;
    for (var header : new TreeMap<>(headers).entrySet()) {
      result = setter.with(result, header.getKey(), header.getValue());
    }
    return result;
  }

  private interface HeaderSetter<T> {
    T with(T email, String name, String value);
  }

  /**
   * The id under which the server's logs and reports list an accepted email.
   *
   * @param header the Message-ID, which is used if the reply contains no id
   */
  String messageId(String reply, String header) {
    if (this == MAILGUN) {
      return header.replaceAll("^<|>$", ""); // its reports omit the angle brackets
    }
    Matcher id = ID_IN_REPLY.matcher(reply);
    return id.find() ? id.group(1) : header;
  }
}
