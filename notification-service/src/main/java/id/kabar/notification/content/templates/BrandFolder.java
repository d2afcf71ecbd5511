package id.kabar.notification.content.templates;

import id.kabar.support.configuration.TemplateRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The folder {@code brands/NAME/}: one file of settings, and the templates that differ. */
public record BrandFolder(Path path) {

  static final String PARENT = "brands";
  private static final String SETTINGS = TemplateRules.BRAND_SETTINGS;

  /** Where the settings of a brand belong, inside the template folder. */
  public static String settingsOf(String brand) {
    return PARENT + "/" + brand + "/" + SETTINGS;
  }

  public String name() {
    return String.valueOf(path.getFileName()).toLowerCase(Locale.ROOT);
  }

  /**
   * Reads its settings.
   *
   * @param parser throws {@link IllegalArgumentException} for an invalid one
   * @throws InvalidTemplate if the file is missing or invalid
   */
  public <T> T settings(Function<List<Property>, T> parser) {
    if (!TemplateCatalog.isKindName(name())) {
      throw new InvalidTemplate(
          path + " is not used: the name of a brand has only a-z, 0-9, - and _");
    }
    Path file = path.resolve(SETTINGS);
    try (Stream<Path> entries = Files.list(path)) {
      file =
          entries
              .filter(each -> SETTINGS.equalsIgnoreCase(String.valueOf(each.getFileName())))
              .findFirst()
              .orElse(file);
      return parser.apply(Property.in(TemplateFile.of(file.toString(), Files.readAllBytes(file))));
    } catch (NoSuchFileException e) {
      throw new InvalidTemplate(file + " is missing");
    } catch (IOException e) {
      throw new InvalidTemplate(TemplateFolder.failure(file, e));
    } catch (IllegalArgumentException e) {
      throw new InvalidTemplate(file + ": " + e.getMessage());
    }
  }
}
