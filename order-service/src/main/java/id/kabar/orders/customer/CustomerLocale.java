package id.kabar.orders.customer;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import java.util.IllformedLocaleException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads the language a customer wants to be written to in. */
public final class CustomerLocale {

  public static final int MAX_LENGTH = 64;

  private CustomerLocale() {}

  /**
   * The canonical form of a language tag (BCP 47), also of one with underscores as many programs
   * write it; null for an empty text, as of a form whose field was left empty.
   */
  public static @Nullable String read(String text) {
    String tag = TypedText.trimmed(text).replace('_', '-');
    if (tag.isEmpty()) {
      return null;
    }
    try {
      if (tag.length() <= MAX_LENGTH) {
        return new Locale.Builder().setLanguageTag(tag).build().toLanguageTag();
      }
    } catch (IllformedLocaleException notATag) {
      throw refusal();
    }
    throw refusal();
  }

  private static InvalidValue refusal() {
    return new InvalidValue("must be a language tag (BCP 47) such as id, en-GB or zh-Hant-TW");
  }
}
