package id.kabar.support.mime;

import jakarta.mail.internet.MimeUtility;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;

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

  private Charsets() {}

  /** The charset in which to read a text with this label; nothing if the label is unknown. */
  public static Optional<Charset> of(String label) {
    return Optional.ofNullable(Charset.forName(MimeUtility.javaCharset(label), null))
        .map(it -> Charset.forName(SUPERSETS.getOrDefault(it.name(), it.name()), it));
  }
}
