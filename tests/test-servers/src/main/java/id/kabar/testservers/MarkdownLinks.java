package id.kabar.testservers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the relative links of the Markdown pages in a checkout or an unpacked release. */
public final class MarkdownLinks {

  private static final Pattern LINK = Pattern.compile("]\\((([^)#:\\s]*)(?:#([^)\\s]+))?)\\)");
  private static final Pattern GENERATED = Pattern.compile("target|node_modules|\\..*");

  private MarkdownLinks() {}

  /** Returns "page: link" for each link whose file or heading does not exist. */
  public static List<String> brokenIn(Path root) throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages(root)) {
      Matcher link = LINK.matcher(prose(page));
      while (link.find()) {
        Path target = link.group(2).isEmpty() ? page : page.resolveSibling(link.group(2));
        if (!exists(target, link.group(3) == null ? "" : link.group(3))) {
          broken.add(root.relativize(page) + ": " + link.group(1));
        }
      }
    }
    return broken;
  }

  /** Returns the links, such as "docs/a.md#b", whose file or heading does not exist in root. */
  public static List<String> brokenAmong(List<String> links, Path root) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : links) {
      String[] parts = link.split("#", 2);
      if (!exists(root.resolve(parts[0]), parts.length == 1 ? "" : parts[1])) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static boolean exists(Path target, String anchor) throws IOException {
    return Files.exists(target) && (anchor.isEmpty() || anchors(target).contains(anchor));
  }

  private static List<Path> pages(Path folder) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (var entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.add(entry);
        } else if (Files.isDirectory(entry) && !GENERATED.matcher(name).matches()) {
          pages.addAll(pages(entry));
        }
      }
    }
    return pages;
  }

  private static List<String> anchors(Path target) throws IOException {
    return prose(Files.isDirectory(target) ? target.resolve("README.md") : target)
        .lines()
        .filter(line -> line.startsWith("#"))
        .map(
            heading ->
                heading
                    .replaceAll("^#+ |[^\\p{L}\\d _-]", "")
                    .replace(' ', '-')
                    .toLowerCase(Locale.ROOT))
        .toList();
  }

  private static String prose(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?s)```.*?```", "");
  }
}
