package id.kabar.operatorcli.emails;

import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The built-in templates, which the build copies from notification-service into this jar. */
final class BundledTemplates {

  private BundledTemplates() {}

  /** Returns the text of each file by its path, as {@code GET /email/templates} does. */
  static JsonNode read(List<String> languages) {
    JsonNode files = read();
    ObjectNode templates = JsonNodeFactory.instance.objectNode();
    for (String language : languages) {
      String sentences = "languages/" + language + ".properties";
      if (files.has(sentences)) {
        templates.set(language + "/labels.properties", files.path(sentences));
        files
            .propertyStream()
            .filter(file -> !file.getKey().startsWith("languages/"))
            .forEach(
                file ->
                    templates.set(
                        file.getKey().replace("kinds/", language + "/"), file.getValue()));
      }
    }
    return templates;
  }

  private static JsonNode read() {
    URL url = BundledTemplates.class.getResource("built-in");
    if (url == null) {
      throw new ServerFailed("This command was built without templates. Run `./mvnw package`.");
    }
    URI folder = URI.create(url.toString());
    try (FileSystem _ =
            url.getProtocol().equals("jar") ? FileSystems.newFileSystem(folder, Map.of()) : null;
        Stream<Path> files = Files.walk(Path.of(folder))) {
      ObjectNode templates = JsonNodeFactory.instance.objectNode();
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        templates.put(Path.of(folder).relativize(file).toString(), Files.readString(file));
      }
      return templates;
    } catch (IOException e) {
      throw new ServerFailed("Failed to read %s: %s".formatted(url, e), e);
    }
  }
}
