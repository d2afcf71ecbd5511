package id.kabar.notification.content.templates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * A snapshot of the templates in a folder, and where its attachments are. Other files are ignored.
 */
public final class TemplateFolder {

  public static final TemplateFolder EMPTY = new TemplateFolder(Map.of());

  static final String PARTIALS = "partials";
  static final String LABELS = "labels.properties";

  /** Its templates may be directly in the language folder. */
  private static final String DEFAULT_KIND = "receipt";

  private static final String ATTACHMENTS = "attachments";
  private static final String EXAMPLE = "example.json";

  private static final String PART = "(subject\\.txt|body\\.txt|body\\.html|example\\.json)";
  private static final Pattern OF_KIND = Pattern.compile(PART);
  private static final Pattern TEMPLATE =
      Pattern.compile(
          "([^/]+/){1,2}" + PART + "|([^/]+/)?partials/[^/]+\\.(txt|html)|[^/]+/" + LABELS,
          Pattern.CASE_INSENSITIVE);

  private static final String CLASSPATH = "email/";
  private static final int MAX_DEPTH = 3;

  /** By normalized path, such as {@code pt-BR/receipt/body.txt}. */
  private final Map<String, TemplateFile> files;

  private final Map<KindFolder, Path> attachments = new LinkedHashMap<>();
  private final Set<String> warnings = new TreeSet<>();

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
   * @throws InvalidTemplate if it or a folder directly in it cannot be listed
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
    return folder;
  }

  private void addAll(Path directory, String prefix, int depth) throws IOException {
    List<Path> entries;
    try (Stream<Path> listed = Files.list(directory)) {
      entries = listed.filter(TemplateFolder::isVisible).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    for (Path entry : entries) {
      String name = String.valueOf(entry.getFileName());
      String path = prefix + name;
      if (!Files.isDirectory(entry)) {
        if (TEMPLATE.matcher(path).matches()) {
          addFile(path, entry);
        } else if (depth == 1 && OF_KIND.matcher(name).matches()) {
          warnings.add(entry + " is not used: it belongs in a folder such as en/receipt/");
        }
      } else if (name.equalsIgnoreCase(ATTACHMENTS)) {
        addAttachments(prefix, entry);
      } else if (depth == 2 && !Files.isReadable(entry)) {
        addFile(path + "/" + KindFiles.SUBJECT, entry.resolve(KindFiles.SUBJECT));
      } else if (depth < MAX_DEPTH) {
        addAll(entry, path + "/", depth + 1);
      }
    }
  }

  /** Volumes contain folders of their own, such as {@code ..data} on Kubernetes. */
  private static boolean isVisible(Path entry) {
    String name = String.valueOf(entry.getFileName());
    return !name.startsWith(".") && !name.equals("lost+found") && !name.equals("__MACOSX");
  }

  private void addFile(String path, Path file) {
    try {
      add(path, file.toString(), Files.readAllBytes(file));
    } catch (IOException e) {
      var unreadable = TemplateFile.unusable(file.toString(), "Failed to read " + file + ": " + e);
      normalize(path, file.toString()).ifPresent(key -> files.put(key, unreadable));
    }
  }

  private void add(String path, String location, byte[] content) {
    String key = normalize(path, location).orElse(null);
    if (key == null) {
      return;
    }
    String language =
        key.startsWith(PARTIALS) ? "" : Languages.parse(key.split("/", 2)[0]).getLanguage();
    var file = new TemplateFile(location, language, ByteBuffer.wrap(content), null);
    TemplateFile other = files.put(key, file);
    if (other != null && !other.bytes().equals(file.bytes())) {
      String error =
          location + " and " + other.location() + " define the same template; remove one of them";
      files.put(key, TemplateFile.unusable(location, error));
    }
  }

  /** Returns the key of a file, or nothing if it is in a place where it has no use. */
  private Optional<String> normalize(String path, String location) {
    String[] parts = path.toLowerCase(Locale.ROOT).split("/", 2);
    if (parts[0].equals(PARTIALS)) {
      return parts[1].contains("/") ? Optional.empty() : Optional.of(PARTIALS + "/" + parts[1]);
    }
    String language = Languages.parse(parts[0]).toLanguageTag();
    if (OF_KIND.matcher(parts[1]).matches()) {
      return Optional.of(
          Languages.isLanguage(parts[0])
              ? String.join("/", language, DEFAULT_KIND, parts[1])
              : String.join("/", Locale.ROOT.toLanguageTag(), parts[0], parts[1]));
    }
    if (!Languages.mayBeLanguage(parts[0])) {
      warnings.add(
          location.substring(0, location.length() - path.length() + path.indexOf('/') + 1)
              + " is not used: its name is not a language code, as in en/receipt/ or pt_BR/receipt/");
      return Optional.empty();
    }
    return Optional.of(language + "/" + parts[1]);
  }

  private void addAttachments(String parent, Path directory) {
    String[] parts = parent.toLowerCase(Locale.ROOT).split("/", -1); // the last is empty
    String location = directory.getParent() + directory.getFileSystem().getSeparator();
    if (parts.length == MAX_DEPTH && Languages.mayBeLanguage(parts[0])) {
      attachments.put(new KindFolder(Languages.parse(parts[0]), parts[1], location), directory);
    } else if (parts.length == 2 && !Languages.isLanguage(parts[0])) {
      attachments.put(new KindFolder(Locale.ROOT, parts[0], location), directory);
    } else {
      warnings.add(directory + " is not used: it belongs in a kind's folder, such as en/receipt/");
    }
  }

  /** Returns the {@code example.json} of a folder, else that of another language of its kind. */
  Optional<TemplateFile> example(KindFolder folder) {
    return file(folder.path() + EXAMPLE)
        .or(
            () ->
                files.entrySet().stream()
                    .filter(file -> file.getKey().endsWith("/" + folder.kind() + "/" + EXAMPLE))
                    .map(Map.Entry::getValue)
                    .findFirst());
  }

  /** Returns each {@code attachments} folder by the folder that contains it. */
  Map<KindFolder, Path> attachmentFolders() {
    return attachments;
  }

  /** Describes files that look like templates but are in the wrong place. */
  Set<String> warnings() {
    return warnings;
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
          if (parts.length == MAX_DEPTH
              && !parts[1].equals(PARTIALS)
              && !parts[2].equals(EXAMPLE)) {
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
    return files.equals(other.files) && warnings.equals(other.warnings);
  }
}
