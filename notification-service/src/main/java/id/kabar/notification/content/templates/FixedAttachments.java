package id.kabar.notification.content.templates;

import id.kabar.notification.provider.Attachment;
import id.kabar.support.files.FileFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot of the files in every kind's {@code attachments} folders. */
public final class FixedAttachments {

  /** The files of one folder, or why they cannot be sent. */
  record Folder(List<Attachment> files, @Nullable String error) {}

  private final Map<String, Map<Locale, Folder>> byKind = new HashMap<>();
  private final Map<String, String> errors = new TreeMap<>();
  private final Map<String, String> locations = new TreeMap<>();
  private final Map<String, Long> maxBytes = new HashMap<>();
  private final Map<KindFolder, Folder> all;
  private final List<String> mismatches = new ArrayList<>();
  private final Languages languages;

  FixedAttachments(Map<KindFolder, Folder> folders, Languages languages) {
    this.all = folders;
    this.languages = languages;
    folders.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(Comparator.comparing(KindFolder::path)))
        .forEach(entry -> add(entry.getKey(), entry.getValue()));
  }

  /** Adds the shop's files for each kind of which this brand has no {@code attachments} folder. */
  public FixedAttachments over(FixedAttachments shop, TemplateFolder brand, Locale language) {
    Set<String> own = new HashSet<>(byKind.keySet());
    brand.attachmentFolders().keySet().forEach(folder -> own.add(folder.kind()));
    Map<KindFolder, Folder> both = new HashMap<>(shop.all);
    both.keySet().removeIf(folder -> own.contains(folder.kind()));
    both.putAll(all);
    return new FixedAttachments(both, new Languages(language));
  }

  private void add(KindFolder folder, Folder content) {
    byKind
        .computeIfAbsent(folder.kind(), _ -> new LinkedHashMap<>())
        .put(folder.language(), content);
    locations.putIfAbsent(folder.kind(), folder.location());
    for (Attachment file : content.files()) {
      FileFormat.mismatch(file.name(), file.contentType(), file.content())
          .ifPresent(
              problem -> mismatches.add(file.name() + " in " + folder.location() + " " + problem));
    }
    if (content.error() != null) {
      errors.putIfAbsent(folder.kind(), content.error());
    } else {
      maxBytes.merge(folder.kind(), Attachment.totalBytes(content.files()), Math::max);
    }
  }

  /**
   * Returns the files in the requested language, else the default language, else English, else the
   * language of the templates, else those without a language.
   *
   * @throws InvalidTemplate if the chosen folder cannot be sent completely
   */
  public List<Attachment> select(String kind, @Nullable Locale requested, Locale templates) {
    Map<Locale, Folder> folders = byKind.getOrDefault(kind, Map.of());
    if (folders.isEmpty()) {
      return List.of();
    }
    Folder folder =
        folders.get(
            Stream.concat(languages.preferred(requested), Stream.of(templates))
                .flatMap(locale -> languages.closest(folders.keySet(), locale).stream())
                .findFirst()
                .orElse(Locale.ROOT));
    if (folder != null && folder.error() != null) {
      throw new InvalidTemplate(folder.error());
    }
    return folder == null ? List.of() : folder.files();
  }

  /** The first error of each kind that has a folder whose files cannot be sent. */
  public Map<String, String> errors() {
    return new TreeMap<>(errors);
  }

  /** For each kind, the size of its largest folder. */
  public Map<String, Long> maxBytes() {
    return Map.copyOf(maxBytes);
  }

  /** Describes the folders that belong to none of these kinds, and the damaged files. */
  public List<String> warnings(Set<String> kinds) {
    Stream<String> unused =
        locations.entrySet().stream()
            .filter(folder -> !kinds.contains(folder.getKey()))
            .map(folder -> folder.getValue() + " has attachments but no usable templates");
    return Stream.concat(unused, mismatches.stream()).toList();
  }
}
