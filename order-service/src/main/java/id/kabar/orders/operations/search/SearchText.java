package id.kabar.orders.operations.search;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.values.customer.EmailAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What was typed into a search box, in the forms that the indexes hold. */
record SearchText(String text) {

  private static final int MAX_LENGTH = 300;
  private static final int MIN_ADDRESS_LENGTH = 3;

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Cn}]");
  private static final Pattern ASCII_CAPITAL = Pattern.compile("[A-Z]");
  private static final Pattern PASTED_ADDRESS =
      Pattern.compile("(?U)\\w[^\\s<>()\\[\\],;:\"@]*@[\\w.-]*\\w");
  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  static SearchText read(String typed) {
    var search = new SearchText(TypedText.trimmed(typed));
    if (search.withoutHash().isBlank()
        || search.text().length() > MAX_LENGTH
        || UNPRINTABLE.matcher(search.text()).find()) {
      throw new InvalidValue(
          "must be one line of at most "
              + MAX_LENGTH
              + " characters, such as an order number or an address");
    }
    return search;
  }

  Optional<UUID> id() {
    return Optional.of(withoutHash()).filter(ID.asMatchPredicate()).map(UUID::fromString);
  }

  /** Also an address that was pasted with a name, with mailto: or with punctuation. */
  List<EmailAddress> addresses() {
    List<EmailAddress> found = new ArrayList<>(addressIn(text).stream().toList());
    Matcher pasted = PASTED_ADDRESS.matcher(text);
    // Older orders may have typographic quotes in their address, so such a text counts both ways.
    if (pasted.find() && (found.isEmpty() || pasted.end() < text.length())) {
      addressIn(pasted.group()).ifPresent(found::addFirst);
    }
    return found;
  }

  private static Optional<EmailAddress> addressIn(String text) {
    try {
      return Optional.of(EmailAddress.readStored(text))
          .filter(address -> !address.isSameMailbox(EmailAddress.ERASED))
          .filter(address -> !address.isSameMailbox(EmailAddress.EXPIRED));
    } catch (InvalidValue notAnAddress) {
      return Optional.empty();
    }
  }

  /**
   * The forms of an order number or a key. The indexes fold only ASCII letters, so other letters
   * are tried as typed, in lower case, in upper case and capitalized.
   */
  List<String> forms() {
    String typed = withoutHash();
    return Stream.of(typed, typed.replaceAll("\\p{Zs}", " "))
        .flatMap(SearchText::inEachCase)
        .map(SearchText::withLowerAscii)
        .distinct()
        .toList();
  }

  List<String> addressBeginnings() {
    return withoutHash().codePoints().count() < MIN_ADDRESS_LENGTH ? List.of() : forms();
  }

  /** For ani@example.com: ani@e, because a mistyped domain usually starts right, and then ani@. */
  Stream<String> sameName() {
    String address = addresses().stream().findFirst().map(EmailAddress::value).orElse(text);
    int domain = address.lastIndexOf('@') + 1;
    return domain == 0 || domain == address.length()
        ? Stream.of()
        : Stream.of(address.offsetByCodePoints(domain, 1), domain)
            .flatMap(end -> new SearchText(address.substring(0, end)).forms().stream());
  }

  List<String> trackingForms() {
    return forms().stream().map(form -> form.replaceAll("[#\\p{Zs}]", "")).distinct().toList();
  }

  /** The first text that sorts after all that begin with this one. */
  static String after(String prefix) {
    int last = prefix.offsetByCodePoints(prefix.length(), -1);
    return prefix.substring(0, last) + Character.toString(prefix.codePointAt(last) + 1);
  }

  private String withoutHash() {
    return text.replaceFirst("^[#\\p{Zs}]+", "");
  }

  private static Stream<String> inEachCase(String text) {
    int second = text.offsetByCodePoints(0, 1);
    return Stream.of(
        text,
        text.toLowerCase(Locale.ROOT),
        text.toUpperCase(Locale.ROOT),
        text.substring(0, second).toUpperCase(Locale.ROOT)
            + text.substring(second).toLowerCase(Locale.ROOT));
  }

  private static String withLowerAscii(String text) {
    return ASCII_CAPITAL.matcher(text).replaceAll(it -> it.group().toLowerCase(Locale.ROOT));
  }

  @Override
  public String toString() {
    return "(a search)"; // it may be an address
  }
}
