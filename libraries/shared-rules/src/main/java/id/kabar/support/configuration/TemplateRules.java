package id.kabar.support.configuration;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Which files of a template folder Kabar reads as text, and how it decodes them. */
public final class TemplateRules {

  public static final String LABELS = "labels.properties";
  public static final String BRAND_SETTINGS = "brand.properties";

  /** The names of the files in a kind's folder. */
  public static final Pattern OF_KIND =
      Pattern.compile("(subject\\.txt|body\\.txt|body\\.html|example\\.json|required\\.txt)");

  private static final Pattern TEMPLATE =
      Pattern.compile(
          "([^/]+/){1,2}" + OF_KIND + "|([^/]+/)?partials/[^/]+\\.(txt|html)|[^/]+/" + LABELS,
          Pattern.CASE_INSENSITIVE);

  private static final Set<String> SYSTEM_FOLDERS = Set.of("lost+found", "__MACOSX", "@eaDir");

  private TemplateRules() {}

  /** Volumes contain folders of their own, such as {@code ..data} on Kubernetes. */
  public static boolean isVisible(Path entry) {
    String name = String.valueOf(entry.getFileName());
    return !name.startsWith(".") && !SYSTEM_FOLDERS.contains(name);
  }

  /** Takes a path relative to the template folder, or to a brand's folder. */
  public static boolean isTemplate(String path) {
    return TEMPLATE.matcher(path).matches();
  }

  /** Returns nothing unless the content is UTF-8, or UTF-16 with a byte order mark. */
  public static Optional<String> decode(byte[] content) {
    try (Reader reader = new UnicodeReader(new ByteArrayInputStream(content))) {
      // Without the mark, most of UTF-16 is valid UTF-8 with NUL characters.
      return Optional.of(reader.readAllAsString()).filter(text -> text.indexOf(0) < 0);
    } catch (IOException malformed) {
      return Optional.empty();
    }
  }
}
