package id.kabar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.util.StringUtils.hasText;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.UnsupportedEncodingException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/** Writes the JSON of an email's rows: one per recipient, each with its own key. */
final class Payloads {

  private static final Log log = LogFactory.getLog(Payloads.class);

  private final ThrottledWarning labelerFailures = new ThrottledWarning();
  private final SecretKeySpec salt;
  private final ObjectProvider<EmailLabeler> labelers;
  private final DistinctWarnings warnings = new DistinctWarnings(log);

  Payloads(String salt, ObjectProvider<EmailLabeler> labelers) {
    this.salt = new SecretKeySpec(salt.getBytes(UTF_8), "HmacSHA256");
    this.labelers = labelers;
  }

  /** Each payload contains the whole email, so they are built one at a time. */
  Rows of(OutgoingEmail email, byte[] mime) throws MessagingException {
    MimeMessage message = email.message();
    EmailLabels labels = labels(message);
    String key = header(message, "Key", labels.key());
    if (key.isEmpty()) {
      key = UUID.randomUUID().toString().replace("-", "");
    }
    boolean secret =
        !header(message, "Secret", String.valueOf(labels.secret())).matches("(?i)0|false|no");
    String reference = header(message, "Reference", labels.reference());
    String shared =
        field("kind", header(message, "Kind", labels.kind()))
            + field("reference", reference)
            + field("customerEmail", header(message, "Customer", null))
            + field("brand", header(message, "Brand", null))
            + (secret ? "\"secret\":true," : "")
            + "\"message\":{\"mime\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(mime));
    Map<String, String> recipients = new LinkedHashMap<>();
    for (String to : email.recipients()) {
      recipients.putIfAbsent(key + "-" + hash(key, to), to);
    }
    Iterable<String> payloads =
        () ->
            recipients.entrySet().stream()
                .map(
                    row ->
                        "{"
                            + field("key", row.getKey())
                            + field("to", row.getValue())
                            + shared
                            + "}")
                .iterator();
    return new Rows(payloads, reference);
  }

  private EmailLabels labels(MimeMessage message) throws MessagingException {
    EmailLabels labels = null;
    try {
      EmailLabeler labeler = labelers.getIfAvailable();
      labels = labeler == null ? null : labeler.label(message);
    } catch (Exception failure) {
      labelerFailures.report(
          failure,
          () -> log.warn("The EmailLabeler failed; using only the email's headers.", failure));
    }
    if (labels == null) {
      return EmailLabels.NONE;
    }
    if (header(message, "Key", null).isEmpty()) {
      return labels;
    }
    // Another kind or reference would change the identity of an email that has its own key.
    if ((hasText(labels.kind()) && header(message, "Kind", null).isEmpty())
        || (hasText(labels.reference()) && header(message, "Reference", null).isEmpty())) {
      warnings.warn(
          "Kabar ignores the EmailLabeler's kind ("
              + Objects.toString(labels.kind(), "none")
              + ") and reference for an email with X-Kabar-Key, and support cannot find it without a"
              + " reference. Return the key from the EmailLabeler instead, or set X-Kabar-Kind and"
              + " X-Kabar-Reference too.");
    }
    return new EmailLabels(null, null, null, labels.secret());
  }

  /** Returns the text of an X-Kabar header, else the label, else an empty string. */
  private static String header(MimeMessage message, String name, @Nullable String label)
      throws MessagingException {
    String value = message.getHeader("X-Kabar-" + name, null);
    if (value == null || value.isBlank()) {
      return label == null ? "" : label.strip();
    }
    try {
      return MimeUtility.decodeText(MimeUtility.unfold(value)).strip();
    } catch (UnsupportedEncodingException unknownCharset) {
      return value.strip();
    }
  }

  private String hash(String key, String to) {
    try {
      Mac mac = Mac.getInstance(salt.getAlgorithm());
      mac.init(salt);
      String input = "kabar " + key + " " + to.toLowerCase(Locale.ROOT);
      return HexFormat.of().formatHex(mac.doFinal(input.getBytes(UTF_8)), 0, 8);
    } catch (GeneralSecurityException failure) {
      throw new IllegalStateException("Failed to hash an address with kabar.mail.salt", failure);
    }
  }

  /** Writes ASCII, which every database encoding can store. The application may lack Jackson. */
  private static String field(String name, String value) {
    var text = new StringBuilder();
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        text.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        text.append(c);
      }
    }
    return value.isEmpty() ? "" : "\"%s\":\"%s\",".formatted(name, text);
  }
}
