package id.kabar.orders.email;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The valid content of an email that the shop has written. */
@Schema(
    name = "Message",
    description =
        "The finished content, sent without a template. Subject, text and html may have 1 MiB together")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record NewMessage(
    @Schema(example = "Your order 1042", maxLength = MessageReader.MAX_SUBJECT) String subject,
    @Schema(description = "Derived from html if omitted") @Nullable String text,
    @Schema(description = "Derived from text if omitted") @Nullable String html,
    @Schema(
            description = "The sender's display name; the brand's if omitted",
            maxLength = MessageReader.MAX_NAME)
        @Nullable String fromName,
    @Schema(
            description = "One address, with or without a name; the brand's if omitted",
            example = "Support <help@shop.example>")
        @Nullable String replyTo,
    @Schema(description = "List-Unsubscribe, List-Unsubscribe-Post, In-Reply-To and References")
        @Nullable Map<String, String> headers) {

  byte[] json() {
    return JsonMapper.shared().writeValueAsBytes(this);
  }

  /** Without the content, which may be private. */
  @Override
  public String toString() {
    return "NewMessage";
  }
}
