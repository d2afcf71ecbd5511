package id.kabar.testenvironment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An option for Java or Maven in an environment variable.
 *
 * @param text as written, with its quotes
 */
record Option(String text) {

  /** Only files have comments, and only Maven accepts a space before a property. */
  private static final Pattern COMMENT_OR_OPTION =
      Pattern.compile("#.*|((?:(?:-D|--define)\\s+)?(?:\"[^\"]*\"|'[^']*'|\\S)++)");

  private static final Pattern PROPERTY = Pattern.compile("(?:-D|--define=?)\\s*([^=]+)");
  private static final Pattern FILE = Pattern.compile("(?:@|-XX:VMOptionsFile=)(.+)");

  /** Replaces an option that names a file of options with the file's contents. */
  static List<Option> allIn(String variable) throws IOException {
    return parse(System.getenv().getOrDefault(variable, ""));
  }

  private static List<Option> parse(String text) throws IOException {
    List<Option> options = new ArrayList<>();
    Matcher matcher = COMMENT_OR_OPTION.matcher(text);
    while (matcher.find()) {
      if (matcher.group(1) != null) {
        Option option = new Option(matcher.group(1));
        Optional<Path> file = option.extract(FILE).map(Path::of).filter(Files::isRegularFile);
        options.addAll(file.isPresent() ? parse(Files.readString(file.get())) : List.of(option));
      }
    }
    return options;
  }

  /** Returns the name of the system property that this option sets. */
  Optional<String> property() {
    return extract(PROPERTY);
  }

  private Optional<String> extract(Pattern pattern) {
    Matcher matcher = pattern.matcher(text.replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"));
    return matcher.lookingAt() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
