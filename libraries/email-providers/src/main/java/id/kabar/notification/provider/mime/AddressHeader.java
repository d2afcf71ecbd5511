package id.kabar.notification.provider.mime;

import static java.util.stream.Collectors.joining;

import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.internet.InternetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A header of a message that lists mailboxes, such as {@code From} or {@code Cc}. */
public record AddressHeader(RawMessage message, String name) {

  private static final int MAX_ADDRESS_LENGTH = 254;
  private static final int MAX_NAME_LENGTH = 200;
  private static final Pattern ESCAPE = Pattern.compile("\\\\[\\\\\"]");
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
  private static final Pattern ENCODED_NAME = Pattern.compile("(?=.*=\\?)\"?([^\"\\\\]+)\"? <");
  private static final Pattern UNQUOTED_NAME = Pattern.compile("([^\"<>@]*+)<([^<>\\s]++)>?");

  /** Those that every mail server can carry, with quotes or Punycode where they need it. */
  public List<Mailbox> mailboxes() {
    return isAbsent() ? List.of() : written().stream().flatMap(AddressHeader::repaired).toList();
  }

  private boolean isAbsent() {
    return message.values(name).isEmpty();
  }

  /** Whether {@link #mailboxes} omits something. */
  public boolean hasUnusableAddress() {
    return message.value(name) != null && mailboxes().size() < Math.max(1, written().size());
  }

  /**
   * Applications often join a visitor's name and address without the quotes that the name needs.
   */
  private List<Mailbox> written() {
    Matcher single = UNQUOTED_NAME.matcher(String.join(",", message.values(name)));
    return single.matches()
        ? List.of(new Mailbox(shortName(single.group(1)), single.group(2)))
        : message.addresses(name).stream()
            .map(it -> new Mailbox(shortName(writtenName(it)), it.getAddress()))
            .toList();
  }

  /**
   * Only {@code toString} has the encoded words, which {@code getPersonal} decodes too strictly.
   */
  private static @Nullable String writtenName(InternetAddress address) {
    Matcher encoded = ENCODED_NAME.matcher(address.toString());
    return encoded.lookingAt() ? encoded.group(1) : address.getPersonal();
  }

  public Optional<Mailbox> first() {
    return mailboxes().stream().findFirst();
  }

  /** The first display name, also that of an unusable address; empty if there is none. */
  public String displayName() {
    return written().stream().map(Mailbox::name).filter(it -> !it.isEmpty()).findFirst().orElse("");
  }

  /** Whether it needs no repair, and no other parser can find a further address in it. */
  public boolean isWellFormed() {
    if (isAbsent()) {
      return true;
    }
    List<String> values = message.values(name);
    List<String> written =
        message.addresses(name).stream().map(InternetAddress::getAddress).toList();
    String unescaped = ESCAPE.matcher(String.join("", values)).replaceAll("");
    String unquoted = QUOTED.matcher(unescaped).replaceAll("");
    return values.size() <= 1
        && unquoted.contains(";") == unquoted.contains(":") // a group has both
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

  private static Stream<Mailbox> repaired(Mailbox written) {
    if (written.address().length() > MAX_ADDRESS_LENGTH) {
      return Stream.empty();
    }
    try {
      String address = Mailbox.ofAddress(written.address().strip()).address();
      return Stream.of(new Mailbox(written.name(), address)).filter(Mailbox::hasAsciiAddress);
    } catch (IllegalArgumentException beyondRepair) {
      return Stream.empty();
    }
  }

  private static String shortName(@Nullable String written) {
    int[] name = RawMessage.decoded(written).codePoints().limit(MAX_NAME_LENGTH).toArray();
    return new String(name, 0, name.length);
  }
}
