package id.kabar.support.mime;

import jakarta.mail.internet.MimeUtility;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Writers use more characters than a charset has, so mail clients read it as its superset. */
public final class Charsets {

  private static final Map<String, String> SUPERSETS =
      Map.of(
          "ISO-8859-1", "windows-1252",
          "ISO-8859-9", "windows-1254",
          "TIS-620", "x-windows-874",
          "Shift_JIS", "windows-31j",
          "ISO-2022-JP", "x-windows-iso2022jp",
          "EUC-JP", "x-eucJP-Open",
          "EUC-KR", "x-windows-949",
          "Big5", "x-MS950-HKSCS");

  /** For each unknown name, {@code Charset.forName} would search the whole class path. */
  private static final Map<String, Charset> KNOWN = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  static {
    KNOWN.putAll(Charset.availableCharsets());
    Set.copyOf(KNOWN.values()).forEach(it -> it.aliases().forEach(name -> KNOWN.put(name, it)));
  }

  private Charsets() {}

  /** The charset in which to read a text with this label; nothing if the label is unknown. */
  public static Optional<Charset> of(String label) {
    return Optional.ofNullable(KNOWN.get(MimeUtility.javaCharset(label)))
        .map(it -> KNOWN.getOrDefault(SUPERSETS.getOrDefault(it.name(), it.name()), it));
  }
}
