package id.kabar.notification.content.brands;

import id.kabar.notification.content.kinds.CopyRecipients;
import id.kabar.notification.content.templates.InvalidTemplate;
import id.kabar.notification.content.templates.Links;
import id.kabar.notification.content.templates.Property;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.Mailbox;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/** The validated settings of one brand. The bean is the default brand. */
@Component
public class Branding {

  private static final Pattern COLOR = Pattern.compile("#?((?:\\p{XDigit}{3}){1,2})");
  private static final Pattern SVG = Pattern.compile("(?i)[^?#]*\\.svgz?([?#].*)?");

  /** Above this relative luminance (WCAG 2), black text has more contrast than white. */
  private static final double LIGHT = 0.179;

  /** Each key of {@code brand.properties}, with its setting for the default brand. */
  private enum Key {
    FROM("email.", "one sender, such as Toko Sari <no-reply@toko.example>"),
    REPLY_TO("email.", "one address, such as help@shop.example"),
    NAME("email.shop.", "text"),
    LOGO_URL("email.shop.", "a public URL such as https://shop.example/logo.png"),
    COLOR("email.shop.", "a hexadecimal color such as #0f766e"),
    SUPPORT_EMAIL("email.shop.", "one address, such as help@shop.example"),
    LEGAL_FOOTER("email.shop.", "text"),
    LANGUAGE("email.", "one language tag, such as de or pt-BR"),
    TIME_ZONE("email.", "a time zone such as Europe/Berlin");

    private final String prefix;
    private final String expected;

    Key(String prefix, String expected) {
      this.prefix = prefix;
      this.expected = expected;
    }

    /** Also reads the name of its setting or environment variable. */
    static Key of(Property line) {
      String text = line.key();
      String name = CopyRecipients.fold(text).replace(".", "").replaceFirst("^(email)?(shop)?", "");
      return Stream.of(values())
          .filter(key -> CopyRecipients.fold(key.name()).equals(name))
          .findFirst()
          .orElseThrow(
              () -> line.invalid("unknown setting " + text + "; use one of " + List.of(values())));
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Values as they were written, in the lines of a brand's file or in the settings. */
  private record Given(Map<Key, String> values, Map<Key, Property> lines) {

    <T> Optional<T> read(Key key, Function<String, T> parser) {
      try {
        return Optional.ofNullable(values.get(key)).map(parser);
      } catch (IllegalArgumentException | DateTimeException e) {
        Property line = lines.get(key);
        throw line != null
            ? line.invalid(key + " is invalid; use " + key.expected)
            : new InvalidConfigurationPropertyValueException(
                key.prefix + key, values.get(key), "Use " + key.expected + ".");
      }
    }

    List<String> warnings() {
      boolean svg = SVG.matcher(values.getOrDefault(Key.LOGO_URL, "")).matches();
      String logo = svg ? "Gmail shows no SVG logo; use a PNG or JPEG" : null;
      if (lines.isEmpty()) {
        return svg ? List.of(Key.LOGO_URL.prefix + Key.LOGO_URL + ": " + logo) : List.of();
      }
      return lines.entrySet().stream()
          .flatMap(it -> it.getValue().warning(it.getKey() == Key.LOGO_URL ? logo : null).stream())
          .toList();
    }
  }

  private final String from;
  private final @Nullable String replyTo;
  private final Locale language;
  private final boolean languageIsSet;
  private final List<Locale> languages;
  private final ZoneId timeZone;
  private final List<String> legalLines;
  private final Map<String, Object> variables;
  private final List<String> warnings;

  @Autowired
  Branding(ContentSettings settings, EmailSettings email, Environment environment) {
    this(
        given(settings, email.from()),
        email.language(),
        !environment.getProperty("email.language", "").isBlank(),
        email.locales(),
        email.timeZone());
  }

  private Branding(
      Given given,
      Locale defaultLanguage,
      boolean defaultIsSet,
      List<Locale> listed,
      ZoneId defaultZone) {
    Mailbox sender =
        given
            .read(Key.FROM, Mailbox::parse)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "from is missing; set it to " + Key.FROM.expected));
    Optional<Mailbox> support = given.read(Key.SUPPORT_EMAIL, Mailbox::parse);
    Optional<Locale> own = given.read(Key.LANGUAGE, Branding::locale);
    String color = given.read(Key.COLOR, Branding::color).orElse(color(ContentSettings.COLOR));
    this.warnings = given.warnings();
    this.from = sender.quoted();
    this.replyTo =
        given
            .read(Key.REPLY_TO, Mailbox::parse)
            .or(() -> support)
            .map(Mailbox::quoted)
            .orElse(null);
    this.language = own.orElse(defaultLanguage);
    this.languageIsSet = defaultIsSet || own.isPresent();
    this.languages = Stream.concat(listed.stream(), own.stream()).distinct().toList();
    this.timeZone = given.read(Key.TIME_ZONE, ZoneId::of).orElse(defaultZone);
    this.legalLines =
        given
            .read(Key.LEGAL_FOOTER, text -> text.replace("\\n", "\n").lines().toList())
            .orElse(List.of());
    this.variables =
        Map.of(
            "name",
            given.values().getOrDefault(Key.NAME, sender.name()),
            "logoUrl",
            given.read(Key.LOGO_URL, Branding::url).orElse(""),
            "color",
            "#" + color,
            "contrastColor",
            luminance(color) > LIGHT ? "#000000" : "#ffffff",
            "supportEmail",
            support.map(Mailbox::address).orElse(""),
            "legalLines",
            legalLines);
  }

  private static Given given(ContentSettings settings, String from) {
    Map<Key, String> values =
        new EnumMap<>(Map.of(Key.FROM, from, Key.COLOR, settings.shop().color()));
    values.put(Key.REPLY_TO, settings.replyTo());
    values.put(Key.NAME, settings.shop().name());
    values.put(Key.LOGO_URL, settings.shop().logoUrl());
    values.put(Key.SUPPORT_EMAIL, settings.shop().supportEmail());
    values.put(Key.LEGAL_FOOTER, settings.shop().legalFooter());
    values.values().removeIf(Objects::isNull);
    return new Given(values, Map.of());
  }

  /**
   * Reads another brand's file. It inherits only the languages and the time zone, because any other
   * value would identify this brand.
   *
   * @throws IllegalArgumentException if the sender is missing
   * @throws InvalidTemplate if a line is unknown or invalid
   */
  Branding ofBrand(List<Property> file) {
    Map<Key, Property> lines = new EnumMap<>(Key.class);
    file.forEach(line -> lines.put(Key.of(line), line));
    Map<Key, String> values = new EnumMap<>(Key.class);
    lines.forEach((key, line) -> values.put(key, line.value().replaceFirst("^'([^']*)'$", "$1")));
    values.values().removeIf(String::isBlank);
    return new Branding(new Given(values, lines), language, languageIsSet, languages, timeZone);
  }

  public String from() {
    return from;
  }

  public @Nullable String replyTo() {
    return replyTo;
  }

  public Locale language() {
    return language;
  }

  /** Whether the shop or the brand has chosen the language, rather than left the default. */
  public boolean languageIsSet() {
    return languageIsSet;
  }

  /** The built-in languages that it uses besides English. */
  public List<Locale> languages() {
    return languages;
  }

  boolean hasLanguagesOf(Branding other) {
    return language.equals(other.language) && languages.equals(other.languages);
  }

  public ZoneId timeZone() {
    return timeZone;
  }

  public List<String> legalLines() {
    return legalLines;
  }

  public Map<String, Object> variables() {
    return variables;
  }

  /** Mistakes that do not keep it from loading. */
  public List<String> warnings() {
    return warnings;
  }

  private static Locale locale(String value) {
    Assert.isTrue(value.matches("(?i)[a-z]{2,3}([-_][a-z0-9]{2,8})*"), "not a language tag");
    return Locale.forLanguageTag(value.replace('_', '-'));
  }

  private static String url(String value) {
    Assert.isTrue(value.isEmpty() || !Links.httpUrl(value).isEmpty(), "not a URL");
    return value;
  }

  private static String color(String value) {
    Matcher color = COLOR.matcher(value);
    Assert.isTrue(color.matches(), "not a color");
    return color.group(1).length() == 3 ? color.group(1).replaceAll("\\w", "$0$0") : color.group(1);
  }

  private static double luminance(String color) {
    byte[] rgb = HexFormat.of().parseHex(color);
    return 0.2126 * linear(rgb[0]) + 0.7152 * linear(rgb[1]) + 0.0722 * linear(rgb[2]);
  }

  private static double linear(byte channel) {
    double value = Byte.toUnsignedInt(channel) / 255.0;
    return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
  }
}
