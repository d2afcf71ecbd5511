import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes the Django wheel, the Composer archive and the WordPress plugin, so that a release needs
 * neither Python nor PHP. Run it with {@code java Packages.java CHECKOUT FOLDER}.
 */
final class Packages {

  /** Fixed, so that the same sources give the same bytes. */
  private static final LocalDateTime MODIFIED = LocalDateTime.of(2020, 1, 1, 0, 0);

  private Packages() {}

  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    Path checkout = Path.of(arguments[0]);
    Path output = Path.of(arguments[1]);
    byte[] license = Files.readAllBytes(checkout.resolve("LICENSE"));
    wheel(checkout.resolve("integrations/django"), license, output.resolve("django"));
    composerArchive(checkout.resolve("integrations/php"), license, output.resolve("php"));
    wordPressPlugin(
        checkout.resolve("integrations/woocommerce"), license, output.resolve("woocommerce"));
  }

  private static void wheel(Path source, byte[] license, Path output)
      throws IOException, NoSuchAlgorithmException {
    Path project = source.resolve("pyproject.toml");
    String name = "kabar_mail-" + value(project, "version");
    String info = name + ".dist-info/";
    String metadata =
        String.join(
            "\n",
            "Metadata-Version: 2.4",
            "Name: " + value(project, "name"),
            "Version: " + value(project, "version"),
            "Summary: " + value(project, "description"),
            "License-Expression: " + value(project, "license"),
            "License-File: LICENSE",
            "Requires-Python: " + value(project, "requires-python"),
            "Requires-Dist: " + value(project, "dependencies"),
            "Description-Content-Type: text/markdown",
            "",
            Files.readString(source.resolve("README.md")));
    String format =
        "Wheel-Version: 1.0\nGenerator: kabar\nRoot-Is-Purelib: true\nTag: py3-none-any\n";

    Map<String, byte[]> files = read(source, "kabar_mail/.*\\.(py|sql|typed)");
    files.put(info + "licenses/LICENSE", license);
    files.put(info + "METADATA", metadata.getBytes(UTF_8));
    files.put(info + "WHEEL", format.getBytes(UTF_8));
    StringBuilder record = new StringBuilder();
    for (var file : files.entrySet()) {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(file.getValue());
      String hash = Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
      record.append("%s,sha256=%s,%s\n".formatted(file.getKey(), hash, file.getValue().length));
    }
    files.put(info + "RECORD", (record + info + "RECORD,,\n").getBytes(UTF_8));
    zip(files, output.resolve(name + "-py3-none-any.whl"));
  }

  private static void composerArchive(Path source, byte[] license, Path output) throws IOException {
    Map<String, byte[]> files =
        read(source, "composer\\.json|README\\.md|(config|migrations|sql|src)/.*\\.(php|sql)");
    files.put("LICENSE", license);
    String version = value(source.resolve("composer.json"), "version");
    zip(files, output.resolve("kabar-mailer-" + version + ".zip"));
  }

  /** WordPress replaces an installed plugin only if the zip's folder has the same name. */
  private static void wordPressPlugin(Path source, byte[] license, Path output) throws IOException {
    Map<String, byte[]> files = read(source, "kabar-emails/.*\\.(php|pot|sql|txt)");
    files.put("kabar-emails/LICENSE", license);
    zip(files, output.resolve("kabar-emails.zip"));
  }

  /** Reads a string, or a list of one string, from a line of TOML or JSON. */
  private static String value(Path manifest, String key) throws IOException {
    Matcher line =
        Pattern.compile("(?m)^ *\"?" + key + "\"? ?[=:] \\[?\"([^\"]+)\"]?,?$")
            .matcher(Files.readString(manifest));
    if (!line.find()) {
      throw new IOException(manifest + " needs a line that sets " + key + " to one string");
    }
    return line.group(1);
  }

  private static Map<String, byte[]> read(Path folder, String names) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted().toList()) {
        String name = folder.relativize(path).toString();
        if (name.matches(names)) {
          files.put(name, Files.readAllBytes(path));
        }
      }
    }
    return files;
  }

  private static void zip(Map<String, byte[]> files, Path archive) throws IOException {
    Files.createDirectories(archive.getParent());
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (var file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(MODIFIED);
        zip.putNextEntry(entry);
        zip.write(file.getValue());
      }
    }
  }
}
