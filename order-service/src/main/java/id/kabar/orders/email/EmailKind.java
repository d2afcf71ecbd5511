package id.kabar.orders.email;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The name of a kind of email, which is also the name of its folder of templates. */
record EmailKind(@JsonValue String value) {

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");
  private static final Set<String> RESERVED = Set.of("partials", "attachments");

  /**
   * Ignores case and surrounding spaces.
   *
   * @throws InvalidValue if no kind can have this name
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static EmailKind read(String typed) {
    String name = TypedText.trimmed(typed).toLowerCase(Locale.ROOT);
    if (!NAME.matcher(name).matches()) {
      throw new InvalidValue(
          "must be the name of a template folder, such as low-stock: a letter or digit, then at most 63 of a-z, 0-9, - and _, without spaces");
    }
    if (RESERVED.contains(name)) {
      throw new InvalidValue(
          "must not be " + name + ", which is a reserved folder; give the kind another name");
    }
    return new EmailKind(name);
  }
}
