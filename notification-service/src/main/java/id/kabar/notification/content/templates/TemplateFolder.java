package id.kabar.notification.content.templates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** A snapshot of the templates in a folder. All other files in it are ignored. */
public final class TemplateFolder {

  public static final TemplateFolder EMPTY = new TemplateFolder(Map.of());

  static final String PARTIALS = "partials";
  static final String LABELS = "labels.properties";

  /** Its templates may be directly in the language folder. */
  private static final String DEFAULT_KIND = "receipt";

  private static final String PART = "(subject\\.txt|body\\.txt|body\\.html)";
  private static final Pattern OF_DEFAULT_KIND = Pattern.compile(PART);
  private static final Pattern TEMPLATE =
      Pattern.compile(
          "([^/]+/){1,2}" + PART + "|([^/]+/)?partials/[^/]+\\.(txt|html)|[^/]+/" + LABELS,
          Pattern.CASE_INSENSITIVE);

  private static final String CLASSPATH = "email/";
  private static final int MAX_DEPTH = 3;

  /** By normalized path, such as {@code pt-BR/receipt/body.txt}. */
  private final Map<String, TemplateFile> files;

  private TemplateFolder(Map<String, TemplateFile> files) {
    this.files = files;
  }

  /** Reads {@code email/} from every jar on the classpath. */
  public static TemplateFolder builtIn() {
    var folder = new TemplateFolder(new TreeMap<>());
    try {
      for (Resource resource :
          new PathMatchingResourcePatternResolver()
              .getResources("classpath*:" + CLASSPATH + "**")) {
        String url = resource.getURL().toString();
        String path = url.substring(url.lastIndexOf("/" + CLASSPATH) + 1 + CLASSPATH.length());
        if (TEMPLATE.matcher(path).matches()) {
          folder.add(path, "classpath:" + CLASSPATH + path, resource.getContentAsByteArray());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to read the built-in templates", e);
    }
    return folder;
  }

  /** Returns a copy without the templates of these kinds. */
  public TemplateFolder withoutKinds(Set<String> kinds) {
    Map<String, TemplateFile> kept = new TreeMap<>(files);
    kept.keySet()
        .removeIf(path -> kinds.stream().anyMatch(kind -> path.contains("/" + kind + "/")));
    return new TemplateFolder(kept);
  }

  /**
   * Reads a shop's folder.
   *
   * @throws InvalidTemplate if it cannot be read or contains no templates
   */
  public static TemplateFolder read(Path root) {
    if (!Files.isDirectory(root)) {
      throw new InvalidTemplate(root + " does not exist or is not a folder");
    }
    var folder = new TemplateFolder(new TreeMap<>());
    try {
      folder.addAll(root, "", 1);
    } catch (IOException e) {
      throw new InvalidTemplate("Failed to read " + root + ": " + e);
    }
    if (folder.files.isEmpty()) {
      throw new InvalidTemplate(
          root
              + " contains no templates; expected a folder per language, such as en/ with"
              + " subject.txt, body.txt and body.html");
    }
    return folder;
  }

  private void addAll(Path directory, String prefix, int depth) throws IOException {
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(directory, TemplateFolder::isVisible)) {
      for (Path entry : entries) {
        String path = prefix + entry.getFileName();
        if (Files.isDirectory(entry) && depth < MAX_DEPTH) {
          addAll(entry, path + "/", depth + 1);
        } else if (TEMPLATE.matcher(path).matches()) {
          add(path, entry.toString(), Files.readAllBytes(entry));
        }
      }
    }
  }

  /** Volumes contain folders of their own, such as {@code ..data} on Kubernetes. */
  private static boolean isVisible(Path entry) {
    String name = String.valueOf(entry.getFileName());
    return !name.startsWith(".") && !name.equals("lost+found");
  }

  private void add(String path, String location, byte[] content) {
    String[] parts = path.toLowerCase(Locale.ROOT).split("/", 2);
    String language = "";
    if (!parts[0].equals(PARTIALS)) {
      Locale locale = Locale.forLanguageTag(parts[0].replace('_', '-'));
      language = locale.getLanguage();
      if (language.isEmpty()) {
        throw new InvalidTemplate(
            location + " is not in a language folder; use a name such as en or pt_BR");
      }
      parts[0] = locale.toLanguageTag();
      if (OF_DEFAULT_KIND.matcher(parts[1]).matches()) {
        parts[1] = DEFAULT_KIND + "/" + parts[1];
      }
    }
    var file = new TemplateFile(location, language, ByteBuffer.wrap(content));
    TemplateFile other = files.put(String.join("/", parts), file);
    if (other != null && !other.bytes().equals(file.bytes())) {
      throw new InvalidTemplate(
          location + " and " + other.location() + " define the same template; remove one of them");
    }
  }

  Optional<TemplateFile> file(String path) {
    return Optional.ofNullable(files.get(path));
  }

  /** Returns each folder that contains templates of an email. */
  List<KindFolder> kindFolders() {
    Map<String, KindFolder> folders = new TreeMap<>();
    files.forEach(
        (path, file) -> {
          String[] parts = path.split("/", -1);
          if (parts.length == MAX_DEPTH && !parts[1].equals(PARTIALS)) {
            String location =
                file.location().substring(0, file.location().length() - parts[2].length());
            var folder = new KindFolder(Locale.forLanguageTag(parts[0]), parts[1], location);
            folders.put(folder.path(), folder);
          }
        });
    return List.copyOf(folders.values());
  }

  /** Returns the content of each file by its path. */
  public Map<String, String> sources() {
    Map<String, String> sources = new TreeMap<>();
    files.forEach((path, file) -> sources.put(path, file.text()));
    return sources;
  }

  public boolean hasSameContentAs(TemplateFolder other) {
    return files.equals(other.files);
  }
}
