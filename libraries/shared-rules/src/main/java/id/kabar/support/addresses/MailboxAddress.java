package id.kabar.support.addresses;

import java.net.IDN;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One spelling of an address. It defines which other spellings belong to the same mailbox. */
public record MailboxAddress(String localPart, String domain) {

  // Domains in scripts that are younger than the JDK's tables are domains too.
  private static final int IDNA = IDN.USE_STD3_ASCII_RULES | IDN.ALLOW_UNASSIGNED;

  private static final Pattern QUOTED = Pattern.compile("\"[^\"]+\"");

  /** The address must contain an {@code @}. */
  public static MailboxAddress of(String address) {
    int at = address.lastIndexOf('@');
    return new MailboxAddress(address.substring(0, at), address.substring(at + 1));
  }

  /** The form that all spellings share. Event ids and stored digests depend on it. */
  public String normalized() {
    return StoredAddress.fold(unquoted() + "@" + asciiDomain());
  }

  /** The address with and without quotes and Punycode. */
  public Set<String> spellings() {
    String name = unquoted();
    List<String> names = name.contains("\"") ? List.of(name) : List.of(name, '"' + name + '"');
    String ascii = asciiDomain();
    return Stream.of(domain, ascii, IDN.toUnicode(ascii, IDNA))
        .flatMap(form -> names.stream().map(each -> each + "@" + form))
        .collect(Collectors.toUnmodifiableSet());
  }

  public boolean isQuoted() {
    return QUOTED.matcher(localPart).matches();
  }

  /** Removes only one enclosing pair of quotes: o"neil and oneil are different customers. */
  private String unquoted() {
    return isQuoted() ? localPart.substring(1, localPart.length() - 1) : localPart;
  }

  /**
   * In Punycode, except for the few domains that the JDK's older IDNA would turn into somebody
   * else's: stra\u00dfe.example is not strasse.example.
   */
  public String asciiDomain() {
    if (domain.chars().allMatch(c -> c < 0x80)) {
      return domain;
    }
    String ascii = punycode(domain).orElse(domain);
    String same = Normalizer.normalize(domain, Form.NFKC).toLowerCase(Locale.ROOT);
    return IDN.toUnicode(ascii, IDNA).toLowerCase(Locale.ROOT).equals(same) ? ascii : domain;
  }

  /** Returns nothing if IDNA cannot spell the domain. */
  public static Optional<String> punycode(String domain) {
    try {
      return Optional.of(IDN.toASCII(domain, IDNA));
    } catch (IllegalArgumentException notADomain) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return "(an address)";
  }
}
