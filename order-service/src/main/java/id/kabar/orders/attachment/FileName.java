package id.kabar.orders.attachment;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes a file name safe for a header and for the recipient's disk. Other names stay unchanged. */
final class FileName {

  /** The limit of common file systems. */
  private static final int MAX_BYTES = 255;

  private static final Pattern UNPRINTABLE = Pattern.compile(TypedText.NOT_IN_A_LINE);
  private static final Pattern DIRECTORY = Pattern.compile("^(\\.{0,2}|~|[A-Za-z]:)(?=[/\\\\])");
  private static final Pattern EXTENSION = Pattern.compile("\\.[A-Za-z0-9]{1,16}$");

  private FileName() {}

  /**
   * Reports each change without quoting the name.
   *
   * @throws InvalidValue if no name remains
   */
  static String of(String given, Consumer<String> warn) {
    String name = TypedText.trimmed(given);
    if (UNPRINTABLE.matcher(name).find()) {
      warn.accept("had line breaks or control characters, which were replaced with underscores");
      name = UNPRINTABLE.matcher(name).replaceAll("_");
    }
    if (DIRECTORY.matcher(name).lookingAt()) {
      warn.accept("was a path, so only its last part was kept");
      name =
          TypedText.trimmed(
              name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1));
    } else if (name.contains("/") || name.contains("\\")) { // as in INV/2026/0042.pdf
      warn.accept("had slashes, which were replaced with hyphens");
      name = name.replace('/', '-').replace('\\', '-');
    }
    if (name.chars().allMatch(c -> c == '.')) {
      throw new InvalidValue("must be a file name, such as invoice.pdf");
    }
    if (name.getBytes(UTF_8).length > MAX_BYTES) {
      warn.accept("was shortened to " + MAX_BYTES + " bytes");
      name = shortened(name);
    }
    return name;
  }

  private static String shortened(String name) {
    Matcher found = EXTENSION.matcher(name);
    String extension = found.find() ? found.group() : "";
    byte[] bytes = name.getBytes(UTF_8);
    int end = MAX_BYTES - extension.length();
    while ((bytes[end] & 0xc0) == 0x80) { // within a character
      end--;
    }
    return new String(bytes, 0, end, UTF_8) + extension;
  }
}
