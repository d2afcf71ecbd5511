package id.kabar.orders.values.customer;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import java.util.Locale;
import java.util.regex.Pattern;

/** The language of a customer's emails, as a canonical BCP 47 tag. */
public record CustomerLocale(@JsonValue String value) {

  private static final int MAX_LENGTH = 64;

  private static final Pattern END_OF_TAG = Pattern.compile("[.@,;]");
  private static final Pattern LANGUAGE = Pattern.compile("[A-Za-z]{2,3}(-.*)?");

  /**
   * Reads a language tag, a POSIX locale ({@code en_US.UTF-8}) or the first entry of an
   * Accept-Language header.
   *
   * @throws InvalidValue for anything else
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static CustomerLocale read(String text) {
    String tag = TypedText.trimmed(END_OF_TAG.split(text, 2)[0]).replace('_', '-');
    if (tag.length() > MAX_LENGTH || !LANGUAGE.matcher(tag).matches()) {
      throw new InvalidValue("must be a language tag, such as en-GB");
    }
    return new CustomerLocale(Locale.forLanguageTag(tag).toLanguageTag());
  }
}
