package id.kabar.orders.attachment;

import id.kabar.orders.api.InvalidValue;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Valid Base64: standard or URL-safe, with or without padding and line breaks, or as a data URI.
 * The JDK's decoders either reject line breaks or skip every invalid character, which would turn
 * any text into a corrupt file.
 */
public final class Base64Text {

  private static final Pattern DATA_URI = Pattern.compile("(?i)data:([^,]{0,255});base64,");
  private static final Pattern LOCATION = Pattern.compile("(?i)[a-z][a-z0-9]{0,9}:[/\\\\]|\\.*/");
  private static final int[] VALUES = values();

  /** The JDK's decoder copies its input. */
  private static final int MAX_COPIED_LENGTH = 1024 * 1024;

  private final String text;
  private final int start;
  private final @Nullable String mediaType;
  private final byte @Nullable [] decoded;
  private final int symbols;

  private Base64Text(String text, String advice) {
    Matcher uri = DATA_URI.matcher(text);
    boolean isUri = uri.lookingAt();
    this.text = text;
    this.start = isUri ? uri.end() : 0;
    this.mediaType = isUri && uri.group(1).contains("/") ? uri.group(1) : null;
    this.decoded = decodeIfPlain(text);
    this.symbols = decoded == null ? countSymbols(advice) : Math.ceilDiv(decoded.length * 4, 3);
  }

  /** The usual form needs only the JDK's strict decoder, which is several times as fast. */
  private static byte @Nullable [] decodeIfPlain(String text) {
    try {
      return text.length() > MAX_COPIED_LENGTH ? null : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException otherForm) {
      return null;
    }
  }

  /**
   * Checks a whole text.
   *
   * @param thing what it should encode, such as "file"
   * @throws InvalidValue if the text is not Base64, or is empty
   */
  public static Base64Text of(String text, String thing) {
    Base64Text whole = ofStart(text, thing);
    if (whole.symbols == 0) {
      throw new InvalidValue("is empty; send the " + thing + " as Base64");
    }
    if (whole.symbols % 4 == 1) {
      throw new InvalidValue("is not complete Base64; it may have been truncated");
    }
    return whole;
  }

  /** The same for a text that may end anywhere. */
  public static Base64Text ofStart(String text, String thing) {
    return new Base64Text(text, "encode the whole " + thing + " as Base64");
  }

  /** The number of decoded bytes. */
  public int size() {
    return (int) (symbols * 3L / 4);
  }

  /** The type that a data URI names. */
  @Nullable String mediaType() {
    return mediaType;
  }

  public byte[] decode() {
    if (decoded != null) {
      return decoded;
    }
    byte[] bytes = new byte[size()];
    int bits = 0;
    int available = 0;
    for (int i = start, written = 0; written < bytes.length; i++) {
      int value = valueOf(text.charAt(i));
      if (value >= 0) {
        bits = bits << 6 | value;
        available += 6;
        if (available >= 8) {
          available -= 8;
          bytes[written++] = (byte) (bits >> available);
        }
      }
    }
    return bytes;
  }

  /** A space within a line is rejected: it means plain text, or a plus sign that was lost. */
  private int countSymbols(String advice) {
    int count = 0;
    boolean padded = false;
    boolean inLine = false;
    boolean afterSpace = false;
    for (int i = start; i < text.length(); i++) {
      char c = text.charAt(i);
      if (valueOf(c) >= 0 && !padded && !afterSpace) {
        count++;
        inLine = true;
      } else if (c == '=') {
        padded = true;
      } else if (c == '\r' || c == '\n') {
        inLine = false;
        afterSpace = false;
      } else if (c == ' ' || c == '\t') {
        afterSpace = inLine;
      } else {
        throw new InvalidValue(
            LOCATION.matcher(text).lookingAt() && text.length() < 2000
                ? "is not Base64; Kabar never fetches a URL or reads a path, so " + advice
                : "is not Base64 at character " + (i + 1) + "; " + advice);
      }
    }
    return count;
  }

  private static int valueOf(char c) {
    return c < VALUES.length ? VALUES[c] : -1;
  }

  private static int[] values() {
    String alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    int[] values = new int[128];
    Arrays.fill(values, -1);
    for (int i = 0; i < alphabet.length(); i++) {
      values[alphabet.charAt(i)] = i;
    }
    values['-'] = values['+'];
    values['_'] = values['/'];
    return values;
  }
}
