package id.kabar.localstack;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Chooses the template folder that a stack's notification-service watches.
 *
 * @param environment the user's, whose own setting takes precedence
 */
public record TemplateChoice(StackFolder stack, Map<String, String> environment) {

  static final String VARIABLE = "EMAIL_TEMPLATES";

  private static final Pattern SETTING =
      Pattern.compile("(?is)\\bemail\\b.*\\btemplates\\b|\\bimport\\b");

  /** The folder that {@code up} would choose, unless {@link #isLeftToConfiguration}. */
  public Path ofNewStack() {
    return ofVariable().orElseGet(() -> Checkout.find().templates());
  }

  /** Whether a stack sets no folder, because its variable might override the user's file. */
  public boolean isLeftToConfiguration() {
    return ofVariable().isEmpty()
        && UserSettings.inConfiguration(environment, Path.of(""), SETTING).isPresent();
  }

  /** Forgets the folder of an earlier run, and creates the default one if it is to be used. */
  public void reset() {
    Path folder = ofNewStack();
    // A stack also runs where no folder can be created, with the built-in templates.
    boolean usable =
        ofVariable().isPresent() || Files.isDirectory(folder) || folder.toFile().mkdirs();
    stack.templates(usable ? folder : null);
  }

  /** The variables for an instance that starts now. Later commands use the same folder. */
  Map<String, String> variablesForStart() {
    if (ofVariable().isPresent()) {
      stack.templates(ofVariable().get());
    } else if (isLeftToConfiguration()) {
      stack.templates(null);
    }
    return stack.templates().map(folder -> Map.of(VARIABLE, folder.toString())).orElse(Map.of());
  }

  private Optional<Path> ofVariable() {
    return UserSettings.first(environment, (name, _) -> name.equals("EMAILTEMPLATES"))
        .map(environment::get)
        .map(value -> Path.of(value.strip()).toAbsolutePath().normalize());
  }
}
