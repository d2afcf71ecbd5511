package id.kabar.orders.email;

import id.kabar.orders.api.Cosmetic;
import id.kabar.orders.api.CrossChecked;
import id.kabar.orders.api.Fields;
import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.MayBeFuture;
import id.kabar.orders.api.PlainText;
import id.kabar.orders.attachment.MessageForm;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.values.customer.CustomerLocale;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of {@code POST /emails}. */
public record SendEmail(
    @Schema(
            type = "string",
            description =
                "The name of a folder of templates. With message, it is only a name, by default message",
            example = "ready-for-pickup",
            maxLength = 64)
        @Nullable FolderName kind,
    @Schema(
            description =
                "The shop's id for this email, unique within the kind and case-sensitive. It is kept permanently, so it must not contain personal data",
            example = "INV/2026/0042",
            maxLength = 200)
        @NotNull
        @PlainText(max = 200)
        String key,
    @Schema(
            type = "string",
            description = "The recipient; the order's customer if omitted",
            example = "ani@example.com",
            maxLength = 254)
        @Nullable EmailAddress to,
    @Schema(
            description = "The order whose variables and history the email shares",
            example = "INV/2026/0042",
            maxLength = 100)
        @PlainText(max = 100)
        @Nullable String orderNumber,
    @Schema(
            type = "string",
            description = "The language (BCP 47); the customer's if omitted or not recognized",
            example = "id")
        @Cosmetic
        @Nullable CustomerLocale locale,
    @Schema(description = "Free-form JSON for templates, at most 32 KiB and 10 levels")
        @Nullable JsonNode data,
    @Nullable NewAttachments attachments,
    @Schema(
            description =
                "The email is not sent after this time; for a secret, one hour by default")
        @MayBeFuture
        @Nullable Instant expiresAt,
    @Schema(
            description =
                "Whether only the recipient may see the data and files, which are deleted at expiresAt. Requires to, and excludes orderNumber")
        @Nullable Boolean secret,
    @Schema(
            type = "string",
            description =
                "The folder in brands/ that gives the email its sender; the order's or the default brand if omitted",
            maxLength = 64)
        @Nullable FolderName brand,
    @Nullable NewMessage message,
    @Schema(
            description =
                "A label by which support finds the email, such as the shop's order number. It is kept permanently. A message without it and without orderNumber is private",
            example = "1042",
            maxLength = 100)
        @PlainText(max = 100)
        @Nullable String reference,
    @Schema(
            type = "string",
            description =
                "The customer whom an email to staff is about. Erasing the customer erases the email. For a Cc or Bcc copy of message.mime, the first address of its To header by default",
            maxLength = 254)
        @Cosmetic
        @Nullable EmailAddress customerEmail)
    implements CrossChecked {

  @Override
  public void crossCheck(Fields fields) {
    checkContent(fields);
    fields.read("to", to, EmailAddress::asRecipient);
    if (isSecret() && to == null) {
      fields.reject("to", "is required for a secret email");
    }
    if (isSecret() && orderNumber != null) {
      fields.reject(
          "orderNumber",
          "must be omitted from a secret email, because support can change an order's address");
    }
    if (to == null && customerEmail != null && fields.areValid("to")) {
      fields.reject("customerEmail", "names whom an email to staff is about; the recipient is to");
    }
    if (to == null && orderNumber == null && fields.areValid("orderNumber")) {
      fields.reject("to", "is required unless orderNumber names the customer's order");
    }
  }

  private void checkContent(Fields fields) {
    switch (message) {
      case null -> {
        if (kind == null && fields.areValid("message", "message.mime")) {
          fields.reject(
              "kind", "is required unless message has mime, or the subject and text or html");
        }
      }
      case FieldsMessage given -> {
        if (given.text() == null && given.html() == null && attachments == null) {
          fields.reject("message.text", "is required unless there is html or an attachment");
        }
        if (given.lacksImage(attachments)) {
          fields.warn(
              "message.html",
              "has a cid: URL without its file, so that image is missing; add an attachment with this contentId");
        }
      }
      case MimeMessage _ -> {
        if (attachments != null) {
          fields.reject(
              "attachments", "must be omitted with message.mime; put the files into that email");
        }
      }
    }
    if (message != null && data != null) {
      fields.warn("data", "was dropped: a message is sent as it is, without a template");
    }
  }

  /** Whether it is neither part of an order, nor secret, nor damaged. */
  public boolean canJoinGroup() {
    return orderNumber == null && !isSecret() && damage() == null;
  }

  /** Only for a new email: one that Kabar has accepted before can be repeated and recovered. */
  void requireUndamaged() {
    if (damage() != null) {
      String error = "cannot be sent intact: " + damage() + "; encode files in Base64";
      throw new InvalidRequest(List.of(new InvalidField("message.mime", error)));
    }
  }

  private @Nullable String damage() {
    return message instanceof MimeMessage mime ? mime.damage() : null;
  }

  /** What identifies this email among the reports. */
  public Report toReport() {
    return Report.ofEmail(kindName(), key, orderNumber);
  }

  String kindName() {
    return kind == null ? "message" : kind.value();
  }

  /** Kabar cannot tell which message is a password reset, unless the shop ties it to an order. */
  boolean isPrivate() {
    return message != null && reference == null && orderNumber == null;
  }

  /** The customer whom an email to another recipient is about. */
  @Nullable EmailAddress concerns() {
    return customerEmail == null ? mainRecipient().orElse(null) : customerEmail;
  }

  /** Present if this request is for a Cc or Bcc recipient of a MIME message. */
  Optional<EmailAddress> mainRecipient() {
    return message instanceof MimeMessage mime ? mime.customerOfCopyTo(to) : Optional.empty();
  }

  /** What is stored beside the event. */
  @Nullable NewAttachments content(boolean privateSubjects, Predicate<EmailAddress> erased) {
    return message == null
        ? attachments
        : NewAttachments.of(stored(message, privateSubjects, erased), attachments);
  }

  NewAttachments.Message stored(
      NewMessage given, boolean privateSubjects, Predicate<EmailAddress> erased) {
    Visibility visibility = Visibility.of(isSecret(), isPrivate());
    String subject = (isSecret() || (isPrivate() && !privateSubjects)) ? null : given.subject();
    // Some applications add List-Unsubscribe to every email, also to receipts and secrets.
    boolean bulk = visibility == Visibility.PRIVATE && given.hasBulkHeader();
    return switch (given) {
      case FieldsMessage it ->
          new NewAttachments.Message(MessageForm.FIELDS, it.json(), subject, null, bulk);
      case MimeMessage it ->
          new NewAttachments.Message(
              MessageForm.MIME, it.bytesFor(to, erased), subject, it.mime().messageId(), bulk);
    };
  }

  boolean isSecret() {
    return Boolean.TRUE.equals(secret);
  }

  @Nullable String brandName() {
    return brand == null ? null : brand.value();
  }

  @Nullable String language() {
    return locale == null ? null : locale.value();
  }

  @Override
  public String toString() {
    return "SendEmail[kind=" + kind + "]";
  }
}
