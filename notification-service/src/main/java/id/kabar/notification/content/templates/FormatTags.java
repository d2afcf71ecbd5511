package id.kabar.notification.content.templates;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sections that format one variable, such as <code>{{#money}}{{data.due}}{{/money}}</code>. They
 * are rewritten before compiling, so that the format receives the value and its name rather than
 * escaped text, and a field of the data that is named {@code date} does not hide it.
 */
public final class FormatTags {

  /** The variable that holds the result of {@link #lambda}. */
  public static final String VARIABLE = "-format";

  /** What a section formats its variable as. */
  public enum Format {
    MONEY,
    NUMBER,
    DATE,
    TIME,
    DATETIME
  }

  /** Formats values for one recipient. */
  public interface Formatter {

    /**
     * Returns the text of a value.
     *
     * @param value empty if the field is missing
     * @param currency empty if the template, the data and the order name none
     */
    String format(Format format, String field, Object value, String currency);
  }

  /** A variable, and for an amount optionally its currency as a code or a second variable. */
  private static final Pattern SECTION =
      Pattern.compile(
          "\\{\\{ *# *(?<format>(?i:money|number|date|time|datetime)) *}}\\s*"
              + "\\{\\{ *(?<field>[^\\s{}#^/<>$!&=|][^\\s{}|]*) *}}\\s*"
              + "(?:(?<code>[A-Z]{3})|\\{\\{ *(?<currency>\\w[^\\s{}|]*) *}})?\\s*"
              + "\\{\\{ */ *\\k<format> *}}");

  private static final String NONE = "-";

  private FormatTags() {}

  static boolean isFormat(String name) {
    return Stream.of(Format.values()).anyMatch(format -> format.name().equalsIgnoreCase(name));
  }

  /**
   * Returns the file with its format sections rewritten, on the same lines. Each holds the
   * arguments of {@link #lambda}, and then its variables, so that they are validated.
   *
   * @param variables those of the kind, which keep their meaning as sections
   * @param folderKind false if the template may be older than formats, so that <code>
   *     {{#date}}{{date}}{{/date}}</code> shows an optional field of the data
   */
  static TemplateFile rewrite(TemplateFile file, Set<String> variables, boolean folderKind) {
    return file.withText(
        SECTION
            .matcher(file.text())
            .replaceAll(
                section -> {
                  String format = section.group("format");
                  String field = section.group("field");
                  String code = section.group("code");
                  String currency = section.group("currency");
                  boolean plain =
                      variables.contains(format)
                          || (!folderKind && List.of(format, ".", "this").contains(field))
                          || ((code != null || currency != null)
                              && !format.equalsIgnoreCase("money"));
                  return Matcher.quoteReplacement(
                      plain
                          ? section.group()
                          : String.format(
                              Locale.ROOT,
                              "{{#%s}}%s|%s|%s|%s|{{&%s}}%s{{!%s}}{{/%s}}",
                              VARIABLE,
                              format.toUpperCase(Locale.ROOT),
                              field,
                              code == null ? NONE : code,
                              currency == null ? NONE : currency,
                              field,
                              currency == null ? "" : "{{&" + currency + "}}",
                              section.group().replaceAll("[^\n]", ""),
                              VARIABLE));
                }));
  }

  /** Returns what renders the rewritten sections. */
  public static Mustache.Lambda lambda(Formatter formatter) {
    return (fragment, out) -> {
      String[] parts = fragment.execute().split("\\|", -1);
      String field = parts[1];
      Object value = Objects.requireNonNullElse(valueOf(fragment, field), "");
      String currency;
      if (!parts[2].equals(NONE)) {
        currency = parts[2];
      } else if (!parts[3].equals(NONE)) {
        currency = Objects.toString(lookUp(fragment, parts[3]), "");
      } else {
        currency = currencyOf(fragment, field).orElse("");
      }
      out.write(formatter.format(Format.valueOf(parts[0]), field, value, currency));
    };
  }

  /** The currency beside the amount, else that of the data, else the order's. */
  private static Optional<String> currencyOf(Template.Fragment fragment, String field) {
    int dot = field.lastIndexOf('.');
    String parent = dot > 0 ? field.substring(0, dot) : "this";
    return Stream.of(parent + ".currency", "data.currency", "currency")
        .map(name -> Objects.toString(lookUp(fragment, name), ""))
        .filter(code -> !code.isEmpty())
        .findFirst();
  }

  /**
   * Inside an object of the data, a name without a dot is a field of that object: a row without
   * {@code amount} must not show the order's.
   */
  private static @Nullable Object valueOf(Template.Fragment fragment, String field) {
    if (!field.contains(".") && !field.equals("this")) {
      for (int level = 0; !isOutermost(fragment.context(level)); level++) {
        if (fragment.context(level) instanceof Map<?, ?> object
            && (object.containsKey(field) || contains(lookUp(fragment, "data"), object))) {
          return object.get(field);
        }
      }
    }
    return lookUp(fragment, field);
  }

  @SuppressWarnings("ReferenceEquality") // an item may equal an object of the data
  private static boolean contains(@Nullable Object value, Map<?, ?> object) {
    return switch (value) {
      case Map<?, ?> map ->
          map == object || map.values().stream().anyMatch(each -> contains(each, object));
      case List<?> list -> list.stream().anyMatch(each -> contains(each, object));
      case null, default -> false;
    };
  }

  private static boolean isOutermost(Object context) {
    return child(context, VARIABLE) instanceof Mustache.Lambda;
  }

  private static @Nullable Object lookUp(Template.Fragment fragment, String name) {
    String[] path = (name.equals(".") ? "this" : name).split("\\.", -1);
    Object found = path[0].equals("this") ? fragment.context() : null;
    for (int level = 0; found == null; level++) {
      Object context = fragment.context(level);
      found = child(context, path[0]);
      if (isOutermost(context)) {
        break;
      }
    }
    for (int i = 1; i < path.length && found != null; i++) {
      found = child(found, path[i]);
    }
    return found;
  }

  static @Nullable Object child(Object parent, String name) {
    return switch (parent) {
      case Map<?, ?> map when !Falsy.ABSENT.equals(map.get(name)) -> map.get(name);
      case List<?> list when name.matches("\\d{1,9}") && Integer.parseInt(name) < list.size() ->
          list.get(Integer.parseInt(name));
      default -> null;
    };
  }
}
