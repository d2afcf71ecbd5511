package id.kabar.orders.email;

import id.kabar.orders.api.Fields;
import id.kabar.orders.api.TextRepair;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.support.mime.RawMessage;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A whole email, as the shop's mail library has written it.
 *
 * @param damage which file its CRLF line ends have damaged; null if none
 */
@Schema(description = "A whole email, which excludes attachments")
public record MimeMessage(
    @Schema(
            implementation = String.class,
            format = "byte",
            description = "The headers and the body in Base64; at most 7 MiB before encoding")
        RawMessage mime,
    @Schema(hidden = true) @Nullable String damage)
    implements NewMessage {

  private static final Pattern NOT_STORED = Pattern.compile("(?i)(Resent-)?Bcc|X-Kabar-.*");

  @Override
  public String subject() {
    String subject = mime.text("Subject");
    return subject.isEmpty() ? NO_SUBJECT : TextRepair.shortened(subject, MAX_SUBJECT, _ -> {});
  }

  @Override
  public @Nullable String header(String name) {
    return mime.value(name);
  }

  /** Whom a Cc or Bcc copy is about: the first valid address of To, unless To has the recipient. */
  public Optional<EmailAddress> customerOfCopyTo(@Nullable EmailAddress recipient) {
    List<EmailAddress> named = addresses("To").toList();
    return recipient != null && named.stream().anyMatch(recipient::isSameMailbox)
        ? Optional.empty()
        : named.stream().findFirst();
  }

  private Stream<EmailAddress> addresses(String header) {
    return mime.addresses(header).stream().flatMap(it -> ifValid(it.getAddress()));
  }

  private static Stream<EmailAddress> ifValid(String address) {
    return Stream.ofNullable(new Fields().read("To", address, EmailAddress::readStored));
  }

  /**
   * The stored bytes. By their recipient, notification-service detects a change of address. An
   * email that names an erased address loses its recipients, so it is sent with only the current
   * one in To.
   */
  byte[] bytesFor(@Nullable EmailAddress to, Predicate<EmailAddress> erased) {
    RawMessage kept = mime.without(NOT_STORED.asMatchPredicate());
    Stream<EmailAddress> named = Stream.of("To", "Cc").flatMap(this::addresses);
    if (Stream.concat(Stream.ofNullable(to), named).anyMatch(erased)) {
      return kept.without("To").without("Cc").toBytes();
    }
    return (to == null ? kept : kept.with(RawMessage.ENVELOPE_TO, to.forMailServers().value()))
        .toBytes();
  }
}
