package id.kabar.orders.email;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.attachment.NewAttachments;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** A subject and bodies, from which notification-service builds the email. */
@Schema(
    name = "Message",
    description =
        "The finished content, sent without a template. Subject, text and html may have 1 MiB together")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record FieldsMessage(
    @Schema(example = "Your order 1042", maxLength = NewMessage.MAX_SUBJECT) String subject,
    @Schema(description = "Derived from html if omitted") @Nullable String text,
    @Schema(description = "Derived from text if omitted") @Nullable String html,
    @Schema(
            description = "The sender's display name; the brand's if omitted",
            maxLength = FieldsMessage.MAX_NAME)
        @Nullable String fromName,
    @Schema(
            description = "One address, with or without a name; the brand's if omitted",
            example = "Support <help@shop.example>")
        @Nullable String replyTo,
    @Schema(
            description =
                "List-Unsubscribe, List-Unsubscribe-Post, Precedence, In-Reply-To, References and X-Track")
        @Nullable Map<String, String> headers)
    implements NewMessage {

  static final int MAX_NAME = 100;

  private static final Pattern CID_URL = Pattern.compile("(?i)[\"'=(]cid:([^\\s\"'<>)]{1,765})");

  @Override
  public @Nullable String header(String name) {
    return headers == null ? null : headers.get(name);
  }

  /** Whether the HTML has a {@code cid:} URL that names none of the files. */
  boolean lacksImage(@Nullable NewAttachments files) {
    String body = requireNonNullElse(html, "");
    Matcher url = CID_URL.matcher(body);
    int before = "=cid".length();
    for (int colon = body.indexOf(':', before); colon >= 0; colon = body.indexOf(':', colon + 1)) {
      if (url.region(colon - before, body.length()).lookingAt()
          && (files == null || !isAmong(files, url.group(1)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isAmong(NewAttachments files, String id) {
    try {
      return files.hasContentId(id) || files.hasContentId(StringUtils.uriDecode(id, UTF_8));
    } catch (IllegalArgumentException notPercentEncoded) {
      return false;
    }
  }

  byte[] json() {
    return JsonMapper.shared().writeValueAsBytes(this);
  }

  /** Without the content, which may be private. */
  @Override
  public String toString() {
    return "FieldsMessage";
  }
}
