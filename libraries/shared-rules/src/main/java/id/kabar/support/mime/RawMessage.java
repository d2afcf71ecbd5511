package id.kabar.support.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.UnsupportedEncodingException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable email in the format of RFC 5322. Every header that is not edited keeps its bytes and
 * its place, which Jakarta Mail's own classes do not guarantee. Edited copies share the body. An
 * edit removes each DKIM signature that it breaks.
 */
public final class RawMessage {

  /** Names the envelope recipient in a stored email, and in one whose To does not. */
  public static final String ENVELOPE_TO = "X-Kabar-Envelope-To";

  /** Identifies one recipient's email, also in a bounce that returns it. */
  public static final String EVENT_ID = "X-Kabar-Event-Id";

  public static final RawMessage EMPTY = new RawMessage(List.of(), new byte[0], 0);

  private static final Pattern NAME = Pattern.compile("([!-9;-~]+)[ \\t]*:");
  private static final Pattern SIGNED_HEADERS = Pattern.compile("(?:^|;)h=([^;]*)");
  private static final Pattern NOT_IN_A_LINE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]+");
  private static final Pattern CONTROLS = Pattern.compile("\\p{Cc}+");
  private static final Pattern MESSAGE_ID = Pattern.compile("[!-~]{1,980}");
  private static final String CRLF = "\r\n";

  /** Jakarta Mail searches the rest of a header for the end of each unclosed bracket. */
  private static final long MAX_PARSER_STEPS = 10_000_000;

  /**
   * One header.
   *
   * @param lines with the name and the line ends; one character per byte
   */
  private record Header(String name, String lines) {

    String value() {
      String unfolded = lines.substring(lines.indexOf(':') + 1).replace(CRLF, "");
      return new String(unfolded.getBytes(ISO_8859_1), UTF_8).strip();
    }

    boolean signsAnyOf(Set<String> lowerCaseNames) {
      if (!name.equalsIgnoreCase("DKIM-Signature")) {
        return false;
      }
      Matcher signed = SIGNED_HEADERS.matcher(lowerCase(value()).replaceAll("\\s", ""));
      return signed.find()
          && Stream.of(signed.group(1).split(":", -1)).anyMatch(lowerCaseNames::contains);
    }
  }

  private final List<Header> headers;
  private final byte[] source;
  private final int bodyStart;

  private RawMessage(List<Header> headers, byte[] source, int bodyStart) {
    this.headers = headers;
    this.source = source;
    this.bodyStart = bodyStart;
  }

  /**
   * Reads an email, and ends each of its lines with CRLF. The caller must not modify the array.
   *
   * @throws IllegalArgumentException with the cause, which does not quote the email
   */
  public static RawMessage parse(byte[] email, int maxHeaderBytes) {
    byte[] bytes = withCrlf(email);
    List<Header> headers = new ArrayList<>();
    int start = 0;
    while (start < bytes.length && bytes[start] != '\r') {
      int end = endOfHeader(bytes, start);
      if (end > maxHeaderBytes) {
        throw new IllegalArgumentException(
            "no empty line ends its headers within " + maxHeaderBytes + " bytes");
      }
      String lines = new String(bytes, start, end - start, ISO_8859_1);
      Matcher name = NAME.matcher(lines);
      if (!name.lookingAt()) {
        throw new IllegalArgumentException(
            "header "
                + (headers.size() + 1)
                + " is not of the form Name: value; an empty line must precede the body");
      }
      headers.add(new Header(name.group(1), lines));
      start = end;
    }
    return new RawMessage(headers, bytes, Math.min(bytes.length, start + CRLF.length()));
  }

  /** Reads an email whose headers have been checked before. */
  public static RawMessage parse(byte[] email) {
    return parse(email, Integer.MAX_VALUE);
  }

  private static int endOfHeader(byte[] bytes, int start) {
    int end = start + 1;
    while (end < bytes.length
        && (bytes[end - 1] != '\n' || bytes[end] == ' ' || bytes[end] == '\t')) {
      end++;
    }
    return end;
  }

  /** A lone CR also ends a line, as it does in transit, so that it cannot hide a header. */
  private static byte[] withCrlf(byte[] bytes) {
    int missing = lacksLastLineEnd(bytes) ? 2 : 0;
    var repeated = new BitSet(); // a second conversion turns CRLF into CR CR LF
    for (int i = bytes.length - 1; i >= 0; i--) {
      if (bytes[i] <= '\r' && isLoneLineEnd(bytes, i)) {
        if (bytes[i] == '\r' && (repeated.get(i + 1) || startsCrlf(bytes, i + 1))) {
          repeated.set(i);
        } else {
          missing++;
        }
      }
    }
    if (missing == 0 && repeated.isEmpty()) {
      return bytes;
    }
    byte[] result = new byte[bytes.length + missing - repeated.cardinality()];
    byte[] crlf = CRLF.getBytes(ISO_8859_1);
    ByteBuffer out = ByteBuffer.wrap(result);
    for (int i = 0; i < bytes.length; i++) {
      if (!isLoneLineEnd(bytes, i)) {
        out.put(bytes[i]);
      } else if (!repeated.get(i)) {
        out.put(crlf);
      }
    }
    out.put(crlf, 0, out.remaining());
    return result;
  }

  /** Whether it was parsed from this array, and needed no conversion. */
  @SuppressWarnings("ReferenceEquality") // a conversion makes a copy
  boolean keepsLineEndsOf(byte[] email) {
    return source == email;
  }

  /** Whether {@link #parse} would change this range of an email. */
  static boolean convertsLineEnds(byte[] email, int start, int end) {
    return (start < end && end == email.length && lacksLastLineEnd(email))
        || IntStream.range(start, end).anyMatch(i -> isLoneLineEnd(email, i));
  }

  private static boolean lacksLastLineEnd(byte[] bytes) {
    return bytes.length > 0 && !isLineEnd(bytes[bytes.length - 1]);
  }

  private static boolean isLineEnd(byte value) {
    return value == '\r' || value == '\n';
  }

  private static boolean isLoneLineEnd(byte[] bytes, int i) {
    return isLineEnd(bytes[i]) && !startsCrlf(bytes, i) && !startsCrlf(bytes, i - 1);
  }

  private static boolean startsCrlf(byte[] bytes, int i) {
    return i >= 0 && i + 1 < bytes.length && bytes[i] == '\r' && bytes[i + 1] == '\n';
  }

  /** The name of each header, as it was written. All other methods ignore the case of a name. */
  public List<String> names() {
    return headers.stream().map(Header::name).toList();
  }

  /** The unfolded values of a header, still with their encoded words. */
  public List<String> values(String name) {
    List<String> values = new ArrayList<>();
    // Each email needs dozens of look-ups, and a stream would be most of their cost.
    for (Header header : headers) {
      if (header.name.equalsIgnoreCase(name)) {
        values.add(header.value());
      }
    }
    return values;
  }

  /** The first of {@link #values} that is not empty. */
  public @Nullable String value(String name) {
    return values(name).stream().filter(it -> !it.isEmpty()).findFirst().orElse(null);
  }

  /** A header as its reader sees it, on one line; empty if it is absent. */
  public String text(String name) {
    return decoded(value(name));
  }

  /** Decodes encoded words, and replaces the characters that a line cannot have. */
  public static String decoded(@Nullable String value) {
    return value == null
        ? ""
        : NOT_IN_A_LINE.matcher(EncodedWords.decode(value)).replaceAll(" ").strip();
  }

  /** The text in ASCII on one line, with encoded words if it needs them. */
  public static String encoded(String text) {
    try {
      return MimeUtility.encodeText(CONTROLS.matcher(text).replaceAll(" "), "UTF-8", null);
    } catch (UnsupportedEncodingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The addresses of a header, with the members in place of a group. They are not validated, and a
   * header that cannot be parsed, or has many hundreds of names, has none.
   */
  public List<InternetAddress> addresses(String name) {
    String value = String.join(",", values(name));
    if (value.chars().filter(c -> "<([\":".indexOf(c) >= 0).count() * value.length()
        > MAX_PARSER_STEPS) {
      return List.of();
    }
    List<InternetAddress> found = new ArrayList<>();
    try {
      for (var each : InternetAddress.parseHeader(value, false)) {
        found.addAll(each.isGroup() ? List.of(each.getGroup(false)) : List.of(each));
      }
      return found;
    } catch (AddressException malformed) {
      return List.of();
    }
  }

  /** The Message-ID, unless it is missing or is not one word of printable ASCII. */
  public @Nullable String messageId() {
    String id = value("Message-ID");
    return id != null && MESSAGE_ID.matcher(id).matches() ? id : null;
  }

  /** Replaces every header of this name by one, at the place of the first or else at the end. */
  public RawMessage with(String name, String value) {
    return withAll(name, List.of(value));
  }

  /** The same, with one header for each value. */
  public RawMessage withAll(String name, List<String> values) {
    long place = headers.stream().takeWhile(it -> !it.name.equalsIgnoreCase(name)).count();
    List<Header> edited = new ArrayList<>(headers);
    edited.removeIf(it -> it.name.equalsIgnoreCase(name));
    edited.addAll((int) place, values.stream().map(value -> header(name, value)).toList());
    return edited(edited.stream(), Stream.of(name));
  }

  private static Header header(String name, String value) {
    String folded = MimeUtility.fold(name.length() + 2, CONTROLS.matcher(value).replaceAll(" "));
    return new Header(name, new String((name + ": " + folded + CRLF).getBytes(UTF_8), ISO_8859_1));
  }

  /** Only the headers whose names match, without the body. */
  public RawMessage only(Predicate<String> name) {
    return new RawMessage(
        headers.stream().filter(it -> name.test(it.name)).toList(), new byte[0], 0);
  }

  public boolean hasDkimSignature() {
    return value("DKIM-Signature") != null;
  }

  public RawMessage without(String name) {
    return values(name).isEmpty() ? this : without(name::equalsIgnoreCase);
  }

  /** Removes the headers whose names, as they were written, match. */
  public RawMessage without(Predicate<String> name) {
    return edited(
        headers.stream().filter(it -> !name.test(it.name)), names().stream().filter(name));
  }

  private RawMessage edited(Stream<Header> result, Stream<String> changedNames) {
    Set<String> changed = changedNames.map(RawMessage::lowerCase).collect(toSet());
    return new RawMessage(result.filter(it -> !it.signsAnyOf(changed)).toList(), source, bodyStart);
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  public boolean hasAsciiBody() {
    int i = bodyStart;
    while (i < source.length && source[i] >= 0) {
      i++;
    }
    return i == source.length;
  }

  public int size() {
    return headerBytes().length + source.length - bodyStart;
  }

  public void writeTo(OutputStream out) throws IOException {
    out.write(headerBytes());
    out.write(source, bodyStart, source.length - bodyStart);
  }

  public byte[] toBytes() {
    byte[] bytes = new byte[size()];
    ByteBuffer.wrap(bytes).put(headerBytes()).put(source, bodyStart, source.length - bodyStart);
    return bytes;
  }

  private byte[] headerBytes() {
    return headers.stream().map(Header::lines).collect(joining("", "", CRLF)).getBytes(ISO_8859_1);
  }
}
