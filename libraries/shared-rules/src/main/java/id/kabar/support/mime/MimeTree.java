package id.kabar.support.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePartDataSource;
import jakarta.mail.internet.MimeUtility;
import jakarta.mail.internet.ParseException;
import jakarta.mail.util.SharedByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A part of a message with its nested parts, parsed by Jakarta Mail within limits that bound time
 * and memory.
 *
 * @param start the offset of its headers in the message
 * @param children empty unless it is a multipart, or an attached email that was parsed too
 */
public record MimeTree(MimeBodyPart part, int start, List<MimeTree> children) {

  private static final int MAX_DEPTH = 20;
  private static final int MAX_PARTS = 200;
  private static final int MAX_HEADER_BYTES = 256 * 1024;

  /** RFC 2046 allows 70. Jakarta Mail's time grows with the square of the length. */
  private static final int MAX_BOUNDARY = 200;

  /** A message that exceeds a limit. Unlike Jakarta Mail's, its text never quotes the message. */
  public static final class TooComplex extends MessagingException {
    private TooComplex(String excess) {
      super("it has more than " + excess);
    }
  }

  /** Parses a message with CRLF line ends. The parts share the array. */
  public static MimeTree parse(byte[] message) throws MessagingException {
    return new Parser(false).parse(message);
  }

  /**
   * Parses a message with any line ends, and the emails that are attached to it without an
   * encoding. The limits apply to all of them together, and each multipart needs a short boundary.
   */
  static MimeTree parseWithAttachedEmails(byte[] message) throws MessagingException {
    return new Parser(true).parse(message);
  }

  /** The names of a message's files; none if it cannot be parsed. */
  public static List<String> fileNames(RawMessage message) {
    try {
      return parse(message.toBytes())
          .all()
          .map(MimeTree::fileName)
          .filter(it -> !it.isEmpty())
          .toList();
    } catch (MessagingException malformed) {
      return List.of();
    }
  }

  /** This part and all below it, in the order of the message. */
  public Stream<MimeTree> all() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(MimeTree::all));
  }

  /** The media type in lower case, without parameters. */
  public String type() throws MessagingException {
    return firstWord(part.getContentType());
  }

  /** A parameter of the media type; null if it is absent or the parameters are malformed. */
  public @Nullable String parameter(String name) throws MessagingException {
    try {
      return new ContentType(part.getContentType()).getParameter(name);
    } catch (ParseException malformed) {
      return null;
    }
  }

  /** The decoded name; empty if it is absent or malformed. */
  public String fileName() {
    try {
      return decoded(requireNonNullElse(part.getFileName(), ""));
    } catch (MessagingException malformed) {
      return "";
    }
  }

  /** The decoded id without angle brackets; empty if it is absent. */
  public String contentId() throws MessagingException {
    return decoded(MimeUtility.unfold(requireNonNullElse(part.getContentID(), "")))
        .replaceAll("^<|>$", "");
  }

  /** Jakarta Mail reads a header in raw UTF-8 as Latin-1. */
  private static String decoded(String value) {
    String utf8 = new String(value.getBytes(ISO_8859_1), UTF_8);
    return RawMessage.decoded(
        new String(utf8.getBytes(UTF_8), ISO_8859_1).equals(value) ? utf8 : value);
  }

  /** Whether its writer meant it as a file, not as a body. */
  public boolean isFile() throws MessagingException {
    return !fileName().isEmpty()
        || firstWord(part.getHeader("Content-Disposition", null)).equals("attachment");
  }

  /** Its decoded content with a character per byte, so that the charset does not matter. */
  public String contentAsLatin1() throws MessagingException, IOException {
    return new String(part.getInputStream().readAllBytes(), ISO_8859_1);
  }

  /** Its content before decoding. */
  public Slice encodedContent() throws MessagingException {
    return (Slice) part.getRawInputStream();
  }

  private static String firstWord(@Nullable String header) {
    return header == null ? "" : header.strip().split("[;(\\s]", 2)[0].toLowerCase(Locale.ROOT);
  }

  /** A range of the parsed array, which knows its offsets. */
  public static final class Slice extends SharedByteArrayInputStream {

    private final int first;

    private Slice(byte[] message, int first, int end) {
      super(message, first, Math.max(0, end - first));
      this.first = first;
    }

    public int start() {
      return first;
    }

    public int end() {
      return count;
    }

    @Override
    public InputStream newStream(long from, long to) {
      return new Slice(buf, first + (int) from, to == -1 ? count : first + (int) to);
    }

    public boolean isAscii() {
      return IntStream.range(first, count).allMatch(i -> buf[i] >= 0);
    }

    private int bytesBeforeEmptyLine() {
      int i = first;
      while (i < count && !((buf[i] == '\r' || buf[i] == '\n') && startsLine(i))) {
        i++;
      }
      return i - first;
    }

    /** Jakarta Mail ends a line at LF, CR, CRLF or CR CR LF. */
    private boolean startsLine(int i) {
      return i == first
          || buf[i - 1] == '\n'
          || (buf[i - 1] == '\r' && buf[i] != '\n' && (i + 1 == count || buf[i + 1] != '\n'));
    }
  }

  /** Counts each part before Jakarta Mail allocates it. */
  private static final class Parser {

    private final boolean withAttachedEmails;
    private int parts;
    private int headerBytes;

    Parser(boolean withAttachedEmails) {
      this.withAttachedEmails = withAttachedEmails;
    }

    MimeTree parse(byte[] message) throws MessagingException {
      return parse(new MimeBodyPart(new Slice(message, 0, message.length)), 0, 0);
    }

    private MimeTree parse(MimeBodyPart part, int start, int depth) throws MessagingException {
      if (depth > MAX_DEPTH) {
        throw new TooComplex(MAX_DEPTH + " levels of parts");
      }
      for (String name : List.of("Content-Type", "Content-Disposition")) {
        String value = part.getHeader(name, null);
        if (value != null) {
          part.setHeader(name, Parameters.repaired(value));
        }
      }
      List<MimeTree> children = new ArrayList<>();
      var tree = new MimeTree(part, start, children);
      // Browsers upload ZIP files as multipart/x-zip.
      if (tree.type().startsWith("multipart/")
          && (tree.parameter("boundary") != null || !tree.isFile())) {
        if (withAttachedEmails) {
          requireShort(tree.parameter("boundary"));
        }
        List<Integer> starts = new ArrayList<>();
        var multipart =
            new MimeMultipart(new MimePartDataSource(withoutEncoding(part))) {
              @Override
              protected MimeBodyPart createMimeBodyPart(InputStream bytes)
                  throws MessagingException {
                count((Slice) bytes);
                starts.add(((Slice) bytes).start());
                return super.createMimeBodyPart(bytes);
              }
            };
        for (int i = 0; i < multipart.getCount(); i++) {
          var child = (MimeBodyPart) multipart.getBodyPart(i);
          if (withAttachedEmails
              && tree.type().equals("multipart/digest")
              && child.getHeader("Content-Type") == null) {
            child.setHeader("Content-Type", "message/rfc822"); // the default of RFC 2046
          }
          children.add(parse(child, starts.get(i), depth + 1));
        }
      } else if (withAttachedEmails && isUnencodedEmail(tree)) {
        Slice email = tree.encodedContent();
        count(email);
        children.add(parse(new MimeBodyPart(email), email.start(), depth + 1));
      }
      return tree;
    }

    private static void requireShort(@Nullable String boundary) throws MessagingException {
      if (boundary == null) { // Jakarta Mail would take a line of any length for it
        throw new ParseException("Missing boundary");
      }
      if (boundary.length() > MAX_BOUNDARY) {
        throw new TooComplex(MAX_BOUNDARY + " characters in a boundary");
      }
    }

    private static boolean isUnencodedEmail(MimeTree tree) throws MessagingException {
      return tree.type().matches("message/(rfc822|global)")
          && !String.valueOf(tree.part.getEncoding()).matches("(?i)base64|quoted-printable");
    }

    /** RFC 2045 forbids encoding a multipart, and decoded parts would bypass the count. */
    private static MimeBodyPart withoutEncoding(MimeBodyPart part) throws MessagingException {
      part.removeHeader("Content-Transfer-Encoding");
      return part;
    }

    private void count(Slice part) throws TooComplex {
      parts++;
      headerBytes += part.bytesBeforeEmptyLine();
      if (parts > MAX_PARTS) {
        throw new TooComplex(MAX_PARTS + " parts");
      }
      if (headerBytes > MAX_HEADER_BYTES) {
        throw new TooComplex(MAX_HEADER_BYTES + " bytes of headers in its parts");
      }
    }
  }
}
