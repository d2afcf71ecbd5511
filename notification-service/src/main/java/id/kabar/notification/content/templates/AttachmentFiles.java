package id.kabar.notification.content.templates;

import id.kabar.notification.provider.Attachment;
import id.kabar.support.configuration.TemplateRules;
import id.kabar.support.files.FileFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.MediaTypeFactory;
import org.springframework.util.StringUtils;

/**
 * Loads fixed attachments: each version of a file once, and only after it has stopped changing. Not
 * thread-safe.
 */
public final class AttachmentFiles {

  private static final int MEGABYTE = 1024 * 1024;
  private static final int MAX_FOLDER_MEGABYTES = 5;

  /** All files stay in memory. */
  private static final int MAX_TOTAL_MEGABYTES = 50;

  /** A file that has not changed for this long counts as completely copied. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** What file managers, editors and unfinished downloads leave behind. */
  private static final Pattern SYSTEM_FILE =
      Pattern.compile(
          "(?is)\\..*|~\\$.*|.*~|#.*#|(eh)?thumbs\\.db|desktop\\.ini|icon\r|.*zone\\.identifier"
              + "|.*\\.(tmp|swp|part|partial|filepart|crdownload)");

  private static final Pattern UNSAFE_IN_NAME =
      Pattern.compile("[\\p{Cc}\\\\\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]");

  private static final String LAYOUT =
      "put the files directly into LANGUAGE/KIND/attachments/, as in en/receipt/attachments/terms.pdf";

  private record Version(@Nullable Object inode, long size, FileTime modified) {}

  private record Loaded(Version version, Attachment file) {}

  /** Waits for files that have just changed. */
  interface Pause {
    void await(Duration time) throws InterruptedException;
  }

  private final Languages languages;
  private final Pause pause;
  private Map<Path, Loaded> loaded = Map.of();
  private Map<Path, Version> lastObserved = Map.of();

  public AttachmentFiles(Locale defaultLanguage) {
    this(defaultLanguage, Thread::sleep);
  }

  AttachmentFiles(Locale defaultLanguage, Pause pause) {
    this.languages = new Languages(defaultLanguage);
    this.pause = pause;
  }

  /** Reads what has changed since the last call. Waits briefly if a file has just been written. */
  public FixedAttachments read(TemplateFolder shop) {
    return read(shop, 0);
  }

  /** Likewise, if other brands have already loaded this many bytes. */
  public FixedAttachments read(TemplateFolder shop, long elsewhere) {
    Map<Path, Version> observed = observe(shop);
    Map<Path, Loaded> current = new HashMap<>();
    Map<KindFolder, FixedAttachments.Folder> folders = new HashMap<>();
    shop.unreadableFolders()
        .forEach(
            (folder, error) -> folders.put(folder, new FixedAttachments.Folder(List.of(), error)));
    shop.attachmentFolders()
        .forEach(
            (folder, directory) -> {
              try {
                List<Attachment> files = read(directory, observed, current, elsewhere);
                if (!files.isEmpty()) {
                  folders.put(folder, new FixedAttachments.Folder(files, null));
                }
              } catch (IOException e) {
                String error = TemplateFolder.failure(directory, e);
                folders.put(folder, new FixedAttachments.Folder(List.of(), error));
              } catch (InvalidTemplate e) {
                folders.put(folder, new FixedAttachments.Folder(List.of(), e.getMessage()));
              }
            });
    loaded = current;
    return new FixedAttachments(folders, languages);
  }

  /** Returns the versions that are complete if they are still current when this method returns. */
  private Map<Path, Version> observe(TemplateFolder shop) {
    Map<Path, Version> observed = new HashMap<>();
    for (Path directory : shop.attachmentFolders().values()) {
      try {
        observed.putAll(list(directory));
      } catch (IOException | InvalidTemplate e) {
        // reading the folder reports it
      }
    }
    Instant quietSince = Instant.now().minus(QUIET);
    boolean recent =
        observed.entrySet().stream()
            .filter(file -> !file.getValue().equals(lastObserved.get(file.getKey())))
            .anyMatch(file -> file.getValue().modified().toInstant().isAfter(quietSince));
    try {
      if (recent) {
        pause.await(QUIET);
      }
      lastObserved = observed;
      return observed;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Map.of();
    }
  }

  public long loadedBytes() {
    return bytes(loaded);
  }

  private static long bytes(Map<Path, Loaded> files) {
    return files.values().stream().mapToLong(each -> each.version().size()).sum();
  }

  private boolean isLoaded(Path path, Version version) {
    Loaded known = loaded.get(path);
    return known != null && known.version().equals(version);
  }

  private List<Attachment> read(
      Path directory, Map<Path, Version> observed, Map<Path, Loaded> current, long elsewhere)
      throws IOException {
    Map<Path, Version> versions = list(directory);
    long size = versions.values().stream().mapToLong(Version::size).sum();
    if (size > (long) MAX_FOLDER_MEGABYTES * MEGABYTE) {
      throw new InvalidTemplate(
          "The files in "
              + directory
              + " have "
              + size
              + " bytes, more than the limit of "
              + MAX_FOLDER_MEGABYTES
              + " MiB; reduce them or link to them");
    }
    long others = elsewhere + bytes(current);
    if (others + size > (long) MAX_TOTAL_MEGABYTES * MEGABYTE) {
      throw new InvalidTemplate(
          "With "
              + directory
              + ", all fixed attachments together exceed the limit of "
              + MAX_TOTAL_MEGABYTES
              + " MiB; remove some");
    }
    List<Attachment> files = new ArrayList<>();
    for (var entry : versions.entrySet()) {
      Path path = entry.getKey();
      Version version = entry.getValue();
      Loaded file = loaded.get(path);
      if (!isLoaded(path, version) && version.equals(observed.get(path))) {
        Attachment content = load(path, version);
        file = version.equals(version(path)) ? new Loaded(version, content) : file;
      }
      if (file == null) { // a file that is being replaced keeps its previous content
        throw new InvalidTemplate(path + " is still being written");
      }
      current.put(path, file);
      files.add(file.file());
    }
    return List.copyOf(files);
  }

  private static Attachment load(Path path, Version version) throws IOException {
    if (version.size() == 0) {
      throw new InvalidTemplate(path + " is empty; replace or remove it");
    }
    String name = UNSAFE_IN_NAME.matcher(name(path)).replaceAll("_");
    MediaType type = MediaTypeFactory.getMediaType(name).orElse(MediaType.APPLICATION_OCTET_STREAM);
    try (InputStream content = Files.newInputStream(path)) {
      byte[] bytes = content.readNBytes((int) version.size());
      String complete = FileFormat.type(name, type.toString(), bytes);
      return new Attachment(FileFormat.name(name, complete), complete, bytes);
    }
  }

  /** Returns the files in the order of their names. */
  private static Map<Path, Version> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new InvalidTemplate(directory + " is not a folder or is a broken link; " + LAYOUT);
    }
    Map<Path, Version> versions = new TreeMap<>();
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(directory, TemplateRules::isVisible)) {
      for (Path entry : entries) {
        if (SYSTEM_FILE.matcher(name(entry)).matches()) {
          continue;
        }
        if (Files.isDirectory(entry)) {
          throw new InvalidTemplate(entry + " is a folder; " + LAYOUT);
        }
        versions.put(entry, version(entry));
      }
    }
    return versions;
  }

  private static Version version(Path file) throws IOException {
    var attributes = Files.readAttributes(file, BasicFileAttributes.class);
    return new Version(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
  }

  /** The URI yields a UTF-8 name even in the C locale. macOS stores accents decomposed. */
  private static String name(Path file) {
    String path = StringUtils.trimTrailingCharacter(file.toUri().getPath(), '/');
    return Normalizer.normalize(path.substring(path.lastIndexOf('/') + 1), Normalizer.Form.NFC);
  }
}
