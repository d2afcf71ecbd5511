package id.kabar.orders.email;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The valid content of an email that the shop has written. */
@Schema(
    description = "The finished content, sent without a template",
    oneOf = {FieldsMessage.class, MimeMessage.class})
sealed interface NewMessage permits FieldsMessage, MimeMessage {

  String NO_SUBJECT = "(no subject)";
  int MAX_SUBJECT = 500;

  /** One decoded line that is not empty. */
  String subject();

  @Nullable String header(String name);

  /** Whether its headers are those of an email to a list of subscribers. */
  default boolean hasBulkHeader() {
    return header("List-Unsubscribe") != null || "bulk".equalsIgnoreCase(header("Precedence"));
  }
}
