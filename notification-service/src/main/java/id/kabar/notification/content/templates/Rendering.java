package id.kabar.notification.content.templates;

import com.samskivert.mustache.Template;
import java.io.Writer;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One execution of a template, which ends as soon as it has written or repeated too much. A loop
 * inside a loop multiplies the size of the data, and may take hours even if it writes nothing.
 */
final class Rendering {

  static final int MAX_HTML_CHARACTERS = 4_000_000;

  /** Lower, because the HTML that is derived from a text can be six times as long. */
  static final int MAX_TEXT_CHARACTERS = 1_000_000;

  private static final int MAX_STEPS = 1_000_000;

  /** JMustache passes nothing of an execution to its collector. */
  private static final ScopedValue<Rendering> CURRENT = ScopedValue.newInstance();

  private final int maxCharacters;
  private final int maxSteps;
  private int steps;

  private Rendering(int maxCharacters, int maxSteps) {
    this.maxCharacters = maxCharacters;
    this.maxSteps = maxSteps;
  }

  static EmailTemplate.Part text(Template template) {
    return context -> execute(template, context, MAX_TEXT_CHARACTERS);
  }

  static EmailTemplate.Part html(Template template) {
    return context -> execute(template, context, MAX_HTML_CHARACTERS);
  }

  private static String execute(Template template, Map<String, Object> context, int limit) {
    int lower = (Integer) context.getOrDefault(EmailTemplate.LOWER_LIMIT, Integer.MAX_VALUE);
    var rendering = new Rendering(Math.min(limit, lower), Math.min(MAX_STEPS, lower));
    return ScopedValue.where(CURRENT, rendering)
        .call(() -> capture(out -> template.execute(context, out)));
  }

  /** Returns what a template or one of its sections writes. */
  static String capture(Consumer<Writer> section) {
    var out = new Output(CURRENT.get().maxCharacters);
    section.accept(out);
    return out.text.toString();
  }

  static CharSequence writtenTo(Writer out) {
    return ((Output) out).text;
  }

  static void count(int steps) {
    Rendering current = CURRENT.get();
    current.steps += steps;
    if (current.steps > current.maxSteps) {
      throw new RenderLimitExceeded(current.maxSteps + " steps");
    }
  }

  private static final class Output extends Writer {

    private final StringBuilder text = new StringBuilder();
    private final int limit;

    Output(int limit) {
      this.limit = limit;
    }

    @Override
    public void write(String part, int offset, int length) {
      if (length > limit - text.length()) {
        throw new RenderLimitExceeded(limit + " characters");
      }
      text.append(length == part.length() ? part : part.substring(offset, offset + length));
    }

    @Override
    public void write(char[] part, int offset, int length) {
      write(new String(part, offset, length), 0, length);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
