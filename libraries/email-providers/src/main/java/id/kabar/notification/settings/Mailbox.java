package id.kabar.notification.settings;

import id.kabar.support.addresses.MailboxAddress;
import jakarta.mail.internet.MimeUtility;
import java.io.UncheckedIOException;
import java.io.UnsupportedEncodingException;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One email address with an optional display name.
 *
 * @param name without quotes; empty if there is none
 * @param address as it is written in an SMTP envelope
 */
public record Mailbox(String name, String address) {

  private static final String ATOM = "[^\\p{Z}\\p{C}()<>\\[\\]:;@\\\\,.\"]+";
  private static final Pattern DOT_ATOM = Pattern.compile(ATOM + "(\\." + ATOM + ")*");
  private static final Pattern QUOTED = Pattern.compile("\"([^\\p{C}\"\\\\<>@]+)\"");
  private static final Pattern NAMED =
      Pattern.compile("([^<>\\p{Cc}]*|\"(?:[^\"\\\\\\p{Cc}]++|\\\\\\P{Cc})*+\" *)<([^<>]+)>");
  private static final Pattern COMMENTED = Pattern.compile("(\\S+) +\\(([^()\\p{Cc}]*)\\)");
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[()<>\\[\\]:;@\\\\,.\"]");
  private static final Pattern ENCODED_WORD = Pattern.compile("=\\?(?=[^?]*\\?[bqBQ]\\?)");

  /**
   * Parses {@code address} or {@code Name <address>}. A name with commas needs no quotes.
   *
   * @throws IllegalArgumentException if it is neither; the message does not contain the text
   */
  public static Mailbox parse(String text) {
    Matcher named = NAMED.matcher(text.strip());
    if (named.matches()) {
      return new Mailbox(unquoted(named.group(1).strip()), normalized(named.group(2).strip()));
    }
    Matcher commented = COMMENTED.matcher(text.strip());
    return commented.matches()
        ? new Mailbox(commented.group(2), normalized(commented.group(1)))
        : ofAddress(text.strip());
  }

  /** As {@link #parse}, for a bare address. */
  public static Mailbox ofAddress(String address) {
    return new Mailbox("", normalized(address));
  }

  public String domain() {
    return address.substring(address.lastIndexOf('@') + 1);
  }

  /** The Message-ID that Kabar gives to an email of this sender. */
  public String messageId(UUID eventId) {
    return "<" + eventId + "@" + domain() + ">";
  }

  public boolean hasSameAddress(Mailbox other) {
    return address.equalsIgnoreCase(other.address);
  }

  public Mailbox withLiteralName() {
    return new Mailbox(literal(name), address);
  }

  /**
   * Keeps a mail client from decoding a customer's text that looks like an RFC 2047 encoded word.
   */
  public static String literal(String text) {
    return ENCODED_WORD.matcher(text).replaceAll("= ?");
  }

  public boolean hasAsciiAddress() {
    return isAscii(address);
  }

  /** For JSON APIs: the name is quoted where necessary, and not encoded. */
  public String quoted() {
    if (name.isEmpty()) {
      return address;
    }
    String phrase =
        NEEDS_QUOTES.matcher(name).find()
            ? '"' + name.replaceAll("[\"\\\\]", "\\\\$0") + '"'
            : name;
    return phrase + " <" + address + ">";
  }

  /** For message headers: a non-ASCII name is encoded according to RFC 2047. */
  public String encoded() {
    try {
      return isAscii(name)
          ? quoted()
          : MimeUtility.encodeWord(name, "UTF-8", "B") + " <" + address + ">";
    } catch (UnsupportedEncodingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Omits the address, because this text may be logged. */
  @Override
  public String toString() {
    return "Mailbox[domain=" + domain() + "]";
  }

  private static String unquoted(String name) {
    return name.matches("\".*\"")
        ? name.substring(1, name.length() - 1).replaceAll("\\\\(.)", "$1")
        : name;
  }

  private static String normalized(String address) {
    if (address.lastIndexOf('@') < 1) {
      throw new IllegalArgumentException("The address is not of the form name@domain.");
    }
    MailboxAddress parts = MailboxAddress.of(address);
    String local = localPart(parts.localPart());
    if (!isDomain(parts.domain())) {
      throw new IllegalArgumentException("The address has an invalid domain.");
    }
    return local + "@" + parts.asciiDomain();
  }

  private static String localPart(String local) {
    if (DOT_ATOM.matcher(local).matches() || QUOTED.matcher(local).matches()) {
      return local;
    }
    if (DOT_ATOM.matcher(local.replace(".", "")).matches()) {
      return '"' + local + '"'; // leading, trailing and double dots are valid only in quotes
    }
    throw new IllegalArgumentException("The address has an invalid character before the @.");
  }

  private static boolean isDomain(String domain) {
    return DOT_ATOM.matcher(domain).matches()
        && !domain.contains("'")
        && (isAscii(domain) || MailboxAddress.punycode(domain).isPresent());
  }

  private static boolean isAscii(String text) {
    return text.chars().allMatch(c -> c < 128);
  }
}
