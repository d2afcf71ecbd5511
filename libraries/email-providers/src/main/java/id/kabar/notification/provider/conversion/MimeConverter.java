package id.kabar.notification.provider.conversion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.mime.AddressHeader;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import id.kabar.support.mime.References;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Converts a MIME message to the fields that APIs, plugins, previews and the shop's copy take, and
 * warns of what they cannot carry. The same message always yields the same email.
 */
public final class MimeConverter {

  /** Headers that become fields, or that the provider writes itself. */
  private static final Predicate<String> RESERVED =
      Pattern.compile(
              "(?i)from|to|cc|reply-to|subject|date|mime-version|content-(?!language).*|received|dkim-signature|x-sg-e?id")
          .asMatchPredicate();

  private static final Predicate<String> TRACKING =
      Pattern.compile("(?i)x-(pm|mailgun)-track.*").asMatchPredicate();

  /** An API would reject these, or let them override its own fields. */
  private static final Predicate<String> ONLY_OVER_SMTP =
      Pattern.compile("(?i)sender|x-smtpapi|x-mailgun-variables").asMatchPredicate();

  /** They may be all that names a visitor. */
  private static final Comparator<String> ORIGINALS_FIRST =
      Comparator.comparing(name -> !name.startsWith(MimeSender.ORIGINAL));

  private static final Pattern CID_URL = Pattern.compile("(?i)cid:[^\\s\"<>]{1,300}");

  private static final int MAX_CID_URLS = 2000;
  private static final int MAX_REPLY_ADDRESSES = 50;
  private static final int MAX_HEADERS = 50;
  private static final int MAX_HEADER_LENGTH = 996;
  private static final int MAX_SUBJECT_LENGTH = 500;

  /** A derived body can have many times the size of its source. */
  private static final int MAX_SOURCE_LENGTH = 1024 * 1024;

  private final UnaryOperator<String> textOfHtml;
  private final UnaryOperator<String> htmlOfText;

  /** Takes the functions that derive the body that a message lacks. */
  public MimeConverter(UnaryOperator<String> textOfHtml, UnaryOperator<String> htmlOfText) {
    this.textOfHtml = textOfHtml;
    this.htmlOfText = htmlOfText;
  }

  /** As below, for a provider without fields for headers. */
  public Email convert(RawEmail raw) {
    return convert(raw, _ -> false);
  }

  /**
   * Converts a message for its recipient.
   *
   * @param hasFieldFor selects the headers that the provider gets as instructions
   * @throws NotConvertible if it is encrypted, malformed or too complex
   */
  public Email convert(RawEmail raw, Predicate<String> hasFieldFor) {
    var bodies = new MimeBodies(raw.message());
    String text = bodies.text;
    if (text.isBlank()) {
      String derived = textOfHtml.apply(cut(bodies.html, MAX_SOURCE_LENGTH, "derived text"));
      text = derived.isEmpty() ? subject(raw) : derived;
    } else if (bodies.html.isBlank() && text.length() > MAX_SOURCE_LENGTH) {
      bodies.files.add(
          new Attachment("message.txt", "text/plain; charset=utf-8", text.getBytes(UTF_8)));
      text = cut(text, MAX_SOURCE_LENGTH, "text, which is also attached,");
    }
    if (AddressHeader.recipients(raw.message())
        .anyMatch(it -> !it.hasSameAddress(Mailbox.ofAddress(raw.to())))) {
      RenderWarnings.add("it does not show the others in To and Cc; only SMTP and SES can");
    }
    Email email = email(raw, text, bodies.html, hasFieldFor);
    // One pass over the HTML, instead of one for each file.
    Email urls =
        email.withHtml(
            CID_URL
                .matcher(bodies.html)
                .results()
                .limit(MAX_CID_URLS)
                .map(MatchResult::group)
                .distinct()
                .collect(joining(" ")));
    return email.withAttachments(
        bodies.files.stream().map(file -> ContentIds.inlineIfShown(file, urls)).toList());
  }

  /** For a preview or the shop's copy, which get a message that cannot be converted as a file. */
  public Email forStaff(Outgoing outgoing) {
    return switch (outgoing) {
      case Email email -> email;
      case RawEmail raw -> {
        try {
          yield new RenderWarnings()
              .during(() -> convert(raw)); // the warnings concern the recipient's email
        } catch (NotConvertible e) {
          yield email(
                  raw,
                  "This message cannot be shown, because " + e.getMessage() + ".",
                  "",
                  _ -> false)
              .withAttachments(
                  List.of(
                      new Attachment("message.eml", "message/rfc822", raw.message().toBytes())));
        }
      }
    };
  }

  private Email email(RawEmail raw, String text, String html, Predicate<String> hasFieldFor) {
    RawMessage message =
        MimeSender.withReplyAddresses(
            hasFieldFor.test("Reply-To") ? MAX_REPLY_ADDRESSES : 1,
            raw.confidential() ? raw.message().without(TRACKING) : raw.message());
    return new Email(
        raw.from(),
        raw.to(),
        subject(raw),
        text,
        html.isBlank() ? htmlOfText.apply(text) : html,
        raw.replyTo(),
        headers(message.without(RESERVED.or(hasFieldFor)), raw.confidential()),
        List.of(),
        raw.confidential(),
        raw.bulk(),
        message.only(hasFieldFor));
  }

  private static String subject(RawEmail raw) {
    String subject = Mailbox.literal(raw.message().text("Subject"));
    return subject.isEmpty() ? "(no subject)" : cut(subject, MAX_SUBJECT_LENGTH, "subject");
  }

  private static String cut(String text, int length, String what) {
    if (text.length() <= length) {
      return text;
    }
    RenderWarnings.add("its " + what + " was shortened");
    return text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length);
  }

  private static Map<String, String> headers(RawMessage message, boolean confidential) {
    Map<String, String> kept = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    kept.put("Message-ID", message.text("Message-ID"));
    List<String> names = message.without("Message-ID").names();
    if (names.size() > MAX_HEADERS) {
      RenderWarnings.add("its headers after the first " + MAX_HEADERS + " were dropped");
    }
    for (String name : names.stream().sorted(ORIGINALS_FIRST).limit(MAX_HEADERS).toList()) {
      String value = RawMessage.encoded(message.values(name).getFirst());
      if (name.equalsIgnoreCase("References")) {
        value = References.shortened(value, MAX_HEADER_LENGTH - name.length());
      }
      if (ONLY_OVER_SMTP.test(name)
          || kept.containsKey(name)
          || name.length() + value.length() > MAX_HEADER_LENGTH) {
        RenderWarnings.add(
            "a header "
                + (confidential || name.length() > 76 ? "" : name + " ")
                + "was dropped: it is repeated, too long or only for SMTP");
      } else if (!value.isEmpty()) {
        kept.put(name, value);
      }
    }
    return kept;
  }
}
