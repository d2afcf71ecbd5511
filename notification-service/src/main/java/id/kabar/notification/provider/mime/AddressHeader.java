package id.kabar.notification.provider.mime;

import static java.util.stream.Collectors.joining;

import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.internet.InternetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A header of a message that lists mailboxes, such as {@code From} or {@code Cc}. */
public record AddressHeader(RawMessage message, String name) {

  private static final int MAX_ADDRESS_LENGTH = 254;
  private static final int MAX_NAME_LENGTH = 200;

  /** Those that every mail server can carry, with quotes or Punycode where they need it. */
  public List<Mailbox> mailboxes() {
    return message.addresses(name).stream().flatMap(AddressHeader::repaired).toList();
  }

  public Optional<Mailbox> first() {
    return mailboxes().stream().findFirst();
  }

  /** The first display name, also that of an unusable address; empty if there is none. */
  public String displayName() {
    return message.addresses(name).stream()
        .map(AddressHeader::nameOf)
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Whether it needs no repair, and no other parser can find a further address in it. */
  public boolean isWellFormed() {
    List<String> values = message.values(name);
    List<String> written =
        message.addresses(name).stream().map(InternetAddress::getAddress).toList();
    String unquoted = String.join("", values).replaceAll("\"[^\"]*\"", "");
    return values.size() <= 1
        && written.equals(mailboxes().stream().map(Mailbox::address).toList())
        && unquoted.chars().filter(c -> c == '@').count() == written.size();
  }

  /** Returns the message with exactly these mailboxes. A header that has them keeps its bytes. */
  public RawMessage set(List<Mailbox> wanted) {
    if (wanted.isEmpty()) {
      return message.without(name);
    }
    return wanted.equals(mailboxes()) && isWellFormed()
        ? message
        : message.with(
            name, wanted.stream().map(it -> it.withLiteralName().encoded()).collect(joining(", ")));
  }

  /** The mailboxes in To and Cc. */
  public static Stream<Mailbox> recipients(RawMessage message) {
    return Stream.of("To", "Cc")
        .flatMap(name -> new AddressHeader(message, name).mailboxes().stream());
  }

  /** Returns the message with only this recipient in To, and without Cc. */
  public static RawMessage onlyFor(String address, RawMessage message) {
    Mailbox bare = Mailbox.ofAddress(address);
    Mailbox named = recipients(message).filter(bare::hasSameAddress).findFirst().orElse(bare);
    return new AddressHeader(message, "To").set(List.of(named)).without("Cc");
  }

  private static Stream<Mailbox> repaired(InternetAddress written) {
    if (written.getAddress().length() > MAX_ADDRESS_LENGTH) {
      return Stream.empty();
    }
    try {
      String address = Mailbox.ofAddress(written.getAddress().strip()).address();
      return Stream.of(new Mailbox(nameOf(written), address)).filter(Mailbox::hasAsciiAddress);
    } catch (IllegalArgumentException beyondRepair) {
      return Stream.empty();
    }
  }

  private static String nameOf(InternetAddress written) {
    int[] name =
        RawMessage.decoded(written.getPersonal()).codePoints().limit(MAX_NAME_LENGTH).toArray();
    return new String(name, 0, name.length);
  }
}
