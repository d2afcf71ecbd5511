package id.kabar.operatorcli.output;

import java.io.Console;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Formatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/** Prints messages: colors on a terminal, plain text elsewhere. It escapes direction characters. */
public final class Terminal {

  /** How messages call the command; the output has the name by which it was started. */
  private static final String COMMAND = "./kabar";

  /** The group matches before a subcommand, where a message has no global options of its own. */
  private static final Pattern SUGGESTION =
      Pattern.compile(Pattern.quote(COMMAND) + "( (?=[a-z]))?");

  private static volatile String options = "";

  private Terminal() {}

  /** Adds global options, each after a space, to the commands that messages suggest. */
  public static void suggestCommandsWith(String globalOptions) {
    options = globalOptions;
  }

  /** A line; like all that follow it is a format if there are values for it. */
  public static void info(String format, @Nullable Object... values) {
    print(System.out, format, values);
  }

  public static void good(String format, @Nullable Object... values) {
    boolean utf = System.out.charset().newEncoder().canEncode('✓'); // not in the C locale
    print(System.out, styled(Style.fg_green, utf ? "✓" : "+") + " " + format, values);
  }

  /** Something to know, and no failure. */
  public static void caution(String format, @Nullable Object... values) {
    print(System.out, styled(Style.fg_yellow, "!") + " " + format, values);
  }

  public static void title(String format, @Nullable Object... values) {
    print(System.out, styled(Style.bold, format), values);
  }

  public static void error(String format, @Nullable Object... values) {
    print(System.err, styled(Style.fg_red, "kabar:") + " " + format, values);
  }

  /** Keeps the direction characters, which an email in a right-to-left language needs. */
  public static void email(String subject, String text) {
    System.out.println(styled(Style.bold, subject));
    System.out.println(text);
  }

  /** A remark that must not become part of the output. */
  public static void note(String format, @Nullable Object... values) {
    print(System.err, format, values);
  }

  /** Runs the work. On a terminal, a line shows the elapsed time until the work ends. */
  public static <T> T showingTime(String activity, Supplier<T> work) {
    Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    return console.isPresent() ? showingTime(console.get().writer(), activity, work) : work.get();
  }

  static <T> T showingTime(PrintWriter terminal, String activity, Supplier<T> work) {
    long begun = System.nanoTime();
    Runnable show =
        () -> {
          long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
          terminal.printf("\r%s: %s s", activity, seconds).flush();
        };
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      var _ = timer.scheduleAtFixedRate(show, 0, 1, TimeUnit.SECONDS);
      return work.get();
    } finally {
      terminal.printf("\r%60s\r", "").flush();
    }
  }

  /** Such as "1 email" or "2 emails". */
  public static String plural(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** The text in a style where there is a terminal that wants it; NO_COLOR is respected. */
  public static String styled(Style style, String text) {
    return Ansi.AUTO.enabled() ? style.on() + text + Style.reset.on() : text;
  }

  @SuppressWarnings("AnnotateFormatMethod") // its annotation is in no library we have
  private static void print(PrintStream stream, String format, @Nullable Object... values) {
    String text =
        values.length == 0 ? format : new Formatter(Locale.ROOT).format(format, values).toString();
    String command = System.getProperty("kabar.command", COMMAND);
    stream.println(
        SUGGESTION
            .matcher(JsonText.escaped(text))
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(
                        found.group(1) == null ? command : command + options + " ")));
    stream.flush();
  }
}
