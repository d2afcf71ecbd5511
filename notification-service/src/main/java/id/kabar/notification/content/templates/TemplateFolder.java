package id.kabar.notification.content.templates;

import static id.kabar.support.configuration.TemplateRules.OF_KIND;
import static java.util.Objects.requireNonNull;

import id.kabar.support.configuration.TemplateRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the templates in a folder, and where its attachments are. Other files are ignored.
 */
public final class TemplateFolder {

  public static final TemplateFolder EMPTY = new TemplateFolder(Map.of());

  static final String PARTIALS = "partials";
  static final String LABELS = TemplateRules.LABELS;

  /** Its templates may be directly in the language folder. */
  private static final String DEFAULT_KIND = "receipt";

  private static final String ATTACHMENTS = "attachments";
  private static final Pattern LIKE_ATTACHMENTS = Pattern.compile("(?i)att?ache?ments?");
  private static final String EXAMPLE = "example.json";
  private static final String REQUIRED = "required.txt";

  /**
   * The paths that an editor or a slip makes of a template's, but not backups, notes or pictures.
   */
  private static final Pattern LIKE_TEMPLATE =
      Pattern.compile(
          "(?i)(?!.*(\\.(bak|orig|old|mjml|md|png|jpe?g|gif|svg|pdf)\\b|~$|readme|notes|licen[cs]e))"
              + "((.*/)?((subject|body|label|example|required)[^/]*|partials/[^/]+)|.*/.*\\.(x?html?|txt))");

  private static final Pattern HTML =
      Pattern.compile("(?i)<!doctype html|<br ?/?>|</[a-z][a-z\\d]*>");

  private static final int MAX_DEPTH = 3;

  /** By normalized path, such as {@code pt-BR/receipt/body.txt}. */
  private final Map<String, TemplateFile> files;

  private final Map<KindFolder, Path> attachments = new LinkedHashMap<>();
  private final Map<KindFolder, String> unreadable = new LinkedHashMap<>();
  private final Map<String, BrandFolder> brands = new TreeMap<>();
  private final Set<String> warnings = new TreeSet<>();
  private final Set<String> labelsOfBrands = new TreeSet<>();

  /** The folder that this one overrides. */
  private @Nullable TemplateFolder base;

  TemplateFolder(Map<String, TemplateFile> files) {
    this.files = files;
  }

  /** Returns the templates of both folders. This one wins: by file, and for labels by key. */
  TemplateFolder over(TemplateFolder other) {
    var both = new TemplateFolder(new TreeMap<>(other.files));
    both.files.putAll(files);
    both.base = other;
    return both;
  }

  /**
   * As {@link #over}, but a brand's file also replaces the shop's for a region or a language: those
   * may name the shop.
   *
   * @param needLanguage the kinds whose templates count only in a language folder
   */
  public TemplateFolder asBrandOf(TemplateFolder shop, Set<String> needLanguage) {
    TemplateFolder both = over(shop);
    both.warnings.addAll(warnings);
    for (String path : shop.files.keySet()) {
      String[] parts = path.split("/", -1);
      if (parts.length == MAX_DEPTH) {
        String name = parts[1] + "/" + parts[2];
        file(path)
            .or(() -> file(Languages.parse(parts[0]).getLanguage() + "/" + name))
            .or(() -> file(name))
            .or(
                () ->
                    file(Locale.ROOT.toLanguageTag() + "/" + name)
                        .filter(_ -> !needLanguage.contains(parts[1])))
            .ifPresent(own -> both.files.put(path, own));
      }
    }
    return both;
  }

  public Collection<BrandFolder> brands() {
    return brands.values();
  }

  /** Returns the files of labels that apply to a language, the most specific one last. */
  List<TemplateFile> labels(Locale language) {
    return Stream.concat(
            base == null ? Stream.empty() : base.labels(language).stream(),
            Stream.of(language.getLanguage(), language.toLanguageTag())
                .flatMap(folder -> file(folder + "/" + LABELS).stream()))
        .distinct()
        .toList();
  }

  List<Locale> languagesWithLabels() {
    return files.keySet().stream()
        .filter(path -> path.endsWith("/" + LABELS) && !path.startsWith(PARTIALS))
        .map(path -> Languages.parse(path.split("/", 2)[0]))
        .toList();
  }

  /**
   * Reads a shop's folder.
   *
   * @throws InvalidTemplate if it, or a folder that several kinds share, cannot be listed
   */
  public static TemplateFolder read(Path root) {
    return read(root, Files::isExecutable);
  }

  /** A folder that can be listed but not entered would seem to have no subfolders. */
  static TemplateFolder read(Path root, Predicate<Path> canEnter) {
    if (!Files.isDirectory(root)) {
      throw new InvalidTemplate(root + " does not exist or is not a folder");
    }
    var folder = new TemplateFolder(new TreeMap<>());
    try {
      folder.addAll(root, "", 1, canEnter);
    } catch (IOException e) {
      throw new InvalidTemplate(failure(root, e));
    }
    return folder;
  }

  private void addAll(Path directory, String prefix, int depth, Predicate<Path> canEnter)
      throws IOException {
    if (!canEnter.test(directory)) {
      throw new AccessDeniedException(directory.toString());
    }
    List<Path> entries;
    try (Stream<Path> listed = Files.list(directory)) {
      entries = listed.filter(TemplateRules::isVisible).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    for (Path entry : entries) {
      String name = String.valueOf(entry.getFileName());
      String path = prefix + name;
      if (name.equalsIgnoreCase(ATTACHMENTS)) { // if it is no folder, reading it reports that
        addAttachments(prefix, entry);
      } else if (!Files.isDirectory(entry)) {
        if (TemplateRules.isTemplate(path)) {
          addFile(path, entry);
        } else if (prefix.equalsIgnoreCase(BrandFolder.PARENT + "/")
            && name.endsWith(".properties")) {
          warnings.add(entry + " is not used: it belongs at " + BrandFolder.settingsOf("NAME"));
        } else if (depth == 1 && name.equals(LABELS)) {
          warnings.add(entry + " is not used: it belongs in a language folder, such as en/");
        } else if (depth == 1 && OF_KIND.matcher(name).matches()) {
          warnings.add(entry + " is not used: it belongs in a folder such as en/receipt/");
        } else if (LIKE_TEMPLATE.matcher(path).matches()) {
          warnings.add(
              entry
                  + " is not used: a kind has subject.txt, body.txt, body.html, example.json and required.txt,"
                  + " a language has labels.properties, and a partial ends in .txt or .html");
        }
      } else if (prefix.equalsIgnoreCase(BrandFolder.PARENT + "/")) {
        var brand = new BrandFolder(entry);
        if (brands.putIfAbsent(brand.name(), brand) != null) {
          warnings.add(entry + " is not used: another brand has the same name in lower case");
        }
      } else if (depth > 1 && LIKE_ATTACHMENTS.matcher(name).matches()) {
        warnings.add(entry + " is not used: rename it to " + ATTACHMENTS);
      } else if (depth < MAX_DEPTH) {
        try {
          addAll(entry, path + "/", depth + 1, canEnter);
        } catch (IOException e) {
          if (isShared(name, depth)) {
            throw e;
          }
          addUnreadable(path + "/", entry, e);
        }
      }
    }
  }

  /** Whether this is the name of a language or of the partials, rather than of a kind. */
  private static boolean isShared(String name, int depth) {
    return name.equalsIgnoreCase(PARTIALS)
        || (depth == 1 && Languages.isLanguage(name.toLowerCase(Locale.ROOT)));
  }

  /** The folder may contain attachments, so its emails must not be sent with earlier templates. */
  private void addUnreadable(String path, Path directory, IOException cause) {
    addUnreadableFile(
        path + KindFiles.SUBJECT, directory.resolve(KindFiles.SUBJECT), failure(directory, cause));
    kindFolder(path, directory).ifPresent(kind -> unreadable.put(kind, failure(directory, cause)));
  }

  static String failure(Path path, IOException cause) {
    return "Failed to read " + path + ": " + cause;
  }

  private void addFile(String path, Path file) {
    try {
      byte[] content = Files.readAllBytes(file);
      add(path, file.toString(), content);
      warnIfSavedWrongly(file, TemplateRules.decode(content).orElse(""));
    } catch (IOException e) {
      addUnreadableFile(path, file, failure(file, e));
    }
  }

  private void warnIfSavedWrongly(Path file, String text) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    if (name.matches(".*\\.(txt|html?)\\.(txt|html)")) {
      warnings.add(file + " has two extensions: remove one");
    } else if (text.startsWith("{\\rtf")) {
      warnings.add(file + " is rich text: save it as plain text");
    } else if (name.endsWith(".txt") && HTML.matcher(text).find()) {
      warnings.add(file + " contains HTML, which recipients see as text: use it only in body.html");
    }
  }

  private void addUnreadableFile(String path, Path file, String error) {
    normalize(path, file.toString())
        .ifPresent(key -> files.put(key, TemplateFile.unusable(file.toString(), error)));
  }

  void add(String path, String location, byte[] content) {
    String key = normalize(path, location).orElse(null);
    if (key == null) {
      return;
    }
    TemplateFile file = TemplateFile.of(location, content);
    TemplateFile other = files.put(key, file);
    if (other != null && !Objects.equals(other.content(), file.content())) {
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
    kindFolder(parent, requireNonNull(directory.getParent()))
        .ifPresentOrElse(
            kind -> attachments.put(kind, directory),
            () ->
                warnings.add(
                    directory
                        + " is not used: it belongs in a kind's folder, such as en/receipt/"));
  }

  private static Optional<KindFolder> kindFolder(String path, Path directory) {
    String[] parts = path.toLowerCase(Locale.ROOT).split("/", -1); // the last is empty
    String location = directory + directory.getFileSystem().getSeparator();
    if (parts.length == MAX_DEPTH && Languages.mayBeLanguage(parts[0])) {
      return Optional.of(new KindFolder(Languages.parse(parts[0]), parts[1], location));
    }
    return parts.length == 2 && !Languages.isLanguage(parts[0])
        ? Optional.of(new KindFolder(Locale.ROOT, parts[0], location))
        : Optional.empty();
  }

  /** Returns the {@code example.json} of a folder, else that of another language of its kind. */
  Optional<TemplateFile> example(KindFolder folder) {
    return inAnyLanguage(folder, EXAMPLE);
  }

  /** Likewise for {@code required.txt}. */
  Optional<TemplateFile> required(KindFolder folder) {
    return inAnyLanguage(folder, REQUIRED);
  }

  private Optional<TemplateFile> inAnyLanguage(KindFolder folder, String name) {
    return file(folder.path() + name)
        .or(
            () ->
                files.entrySet().stream()
                    .filter(file -> file.getKey().endsWith("/" + folder.kind() + "/" + name))
                    .map(Map.Entry::getValue)
                    .findFirst());
  }

  /** Returns each {@code attachments} folder by the folder that contains it. */
  Map<KindFolder, Path> attachmentFolders() {
    return attachments;
  }

  /** Returns the error of each kind's folder that cannot be listed. */
  Map<KindFolder, String> unreadableFolders() {
    return unreadable;
  }

  /** Describes files that look like templates but have the wrong place, name or format. */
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
              && !parts[2].equals(EXAMPLE)
              && !parts[2].equals(REQUIRED)) {
            String location =
                file.location().substring(0, file.location().length() - parts[2].length());
            var folder = new KindFolder(Locale.forLanguageTag(parts[0]), parts[1], location);
            folders.put(folder.path(), folder);
          }
        });
    return List.copyOf(folders.values());
  }

  /** Notes the labels that the templates of its brands use, for {@link #contains}. */
  public void readLabelsOfBrands() {
    for (BrandFolder brand : brands()) {
      try {
        read(brand.path())
            .texts()
            .flatMap(text -> Labels.ANY_USE.matcher(text).results())
            .forEach(use -> labelsOfBrands.add(use.group()));
      } catch (InvalidTemplate e) {
        // reported when the brand is loaded
      }
    }
  }

  /** Whether any readable file, one that it overrides, or a brand has this use of a label. */
  boolean contains(Pattern pattern) {
    return Stream.concat(texts(), labelsOfBrands.stream()).anyMatch(pattern.asPredicate())
        || (base != null && base.contains(pattern));
  }

  private Stream<String> texts() {
    return files.values().stream().map(TemplateFolder::readableText);
  }

  private static String readableText(TemplateFile file) {
    try {
      return file.text();
    } catch (InvalidTemplate e) {
      return ""; // reported by the templates that use the file
    }
  }

  /** Returns the content of each file by its path. */
  public Map<String, String> sources() {
    Map<String, String> sources = new TreeMap<>();
    files.forEach((path, file) -> sources.put(path, file.text()));
    return sources;
  }

  public boolean hasSameContentAs(TemplateFolder other) {
    return files.equals(other.files)
        && warnings.equals(other.warnings)
        && labelsOfBrands.equals(other.labelsOfBrands);
  }
}
