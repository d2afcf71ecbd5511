package id.kabar.orders.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The name of a kind of email or of a brand, which is also the name of its folder of templates. */
public record FolderName(@JsonValue String value) {

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");
  private static final Set<String> RESERVED = Set.of("partials", "attachments");

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static @Nullable FolderName readUnlessEmpty(String typed) {
    return TypedText.trimmed(typed).isEmpty() ? null : read(typed);
  }

  public static @Nullable String textOf(@Nullable FolderName name) {
    return name == null ? null : name.value;
  }

  /**
   * Ignores case and surrounding spaces.
   *
   * @throws InvalidValue if no folder can have this name
   */
  public static FolderName read(String typed) {
    String name = TypedText.trimmed(typed).toLowerCase(Locale.ROOT);
    if (!NAME.matcher(name).matches()) {
      throw new InvalidValue(
          "must be the name of a template folder, such as low-stock or toko-sari: a letter or digit, then at most 63 of a-z, 0-9, - and _, without spaces");
    }
    if (RESERVED.contains(name)) {
      throw new InvalidValue(
          "must not be " + name + ", which is a reserved folder; choose another name");
    }
    return new FolderName(name);
  }
}
