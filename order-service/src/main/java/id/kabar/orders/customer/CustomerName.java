package id.kabar.orders.customer;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A customer's name. {@link #toString()} hides it, which keeps it out of logs. */
public record CustomerName(@JsonValue String value) {

  public static final int MAX_LENGTH = 100;

  // Line ends, and what turns the direction of the text around the name.
  private static final Pattern NOT_IN_A_NAME =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]");

  /** Null for a text without a visible character: a form whose field was left empty. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static @Nullable CustomerName read(String text) {
    String name = TypedText.trimmed(text);
    if (name.isEmpty()) {
      return null;
    }
    if (name.codePointCount(0, name.length()) > MAX_LENGTH) {
      throw new InvalidValue("must be at most " + MAX_LENGTH + " characters long");
    }
    if (NOT_IN_A_NAME.matcher(name).find()) {
      throw new InvalidValue("must be one line without control characters");
    }
    return new CustomerName(name);
  }

  @Override
  public String toString() {
    return "(a name)";
  }
}
