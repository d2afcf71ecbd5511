package id.kabar.orders.privacy.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.support.addresses.JsonNames;
import id.kabar.support.addresses.StoredAddress;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * Hides the former addresses of an exported order or email, which may be other people's. The shop
 * may have copied one into the name, the data or a message.
 */
final class OtherAddresses {

  static final String PLACEHOLDERS = "@kabar.invalid";

  private static final String HIDDEN = "(another address)";

  private static final Pattern ANY_ADDRESS =
      Pattern.compile(
          "(?:\"[^\"\\s]{1,64}\"|[^\\s\\p{Cntrl}\"\\\\<>()\\[\\],;:@/]{1,64}?)(?:@|%40)[\\p{L}\\p{M}\\p{N}.-]{1,253}\\.[\\p{L}\\p{M}\\p{N}-]+");

  private OtherAddresses() {}

  static String hide(String json, List<String> former, EmailAddress customer) {
    if (former.stream().anyMatch(it -> it.endsWith(PLACEHOLDERS))) {
      // Only its digest is left, so any address but the customer's may be the former one.
      Pattern own = Pattern.compile(new StoredAddress(customer.spellings()).pattern());
      return replaceTexts(
          json,
          text ->
              ANY_ADDRESS
                  .matcher(text)
                  .replaceAll(it -> own.matcher(it.group()).matches() ? "$0" : HIDDEN));
    }
    List<String> spellings =
        former.stream()
            .map(EmailAddress::new)
            .filter(it -> !it.isSameMailbox(customer))
            .flatMap(it -> it.spellings().stream())
            .toList();
    if (spellings.isEmpty()) {
      return json;
    }
    Pattern others = Pattern.compile(new StoredAddress(spellings).pattern());
    return replaceTexts(json, text -> others.matcher(text).replaceAll(HIDDEN));
  }

  /** Copies token by token, because an order's tree may not fit the heap. */
  private static String replaceTexts(String json, UnaryOperator<String> replacement) {
    var copy = new ByteArrayOutputStream(json.length());
    try (JsonParser in = JsonMapper.shared().createParser(JsonNames.replace(json, replacement));
        JsonGenerator out = JsonMapper.shared().createGenerator(copy)) {
      while (in.nextToken() != null) {
        switch (in.currentToken()) {
          case VALUE_STRING -> out.writeString(replacement.apply(in.getString()));
          case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> out.writeNumber(in.getString());
          default -> out.copyCurrentEvent(in);
        }
      }
    }
    return copy.toString(UTF_8);
  }
}
