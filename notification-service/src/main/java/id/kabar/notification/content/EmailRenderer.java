package id.kabar.notification.content;

import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import id.kabar.notification.content.templates.EmailTemplate;
import id.kabar.notification.provider.Email;
import id.kabar.notification.settings.EmailSettings;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.FormatStyle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Renders a complete event in the customer's language. The same event yields the same bytes until
 * the templates change, because providers reject a different body under a known idempotency key.
 */
@Component
class EmailRenderer {

  private static final Locale INDONESIAN = Locale.of("id", "ID");

  /** RFC 3834: suppresses out-of-office replies. */
  private static final Map<String, String> HEADERS = Map.of("Auto-Submitted", "auto-generated");

  /** Far above any real subject, and below the limits of providers. */
  private static final int MAX_SUBJECT_LENGTH = 500;

  private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\R\\s*");

  private final ConcurrentLruCache<Locale, DateTimeFormatter> timeFormats =
      new ConcurrentLruCache<>(100, this::timeFormat);

  private final Templates templates;
  private final Branding branding;
  private final EmailSettings settings;

  EmailRenderer(Templates templates, Branding branding, EmailSettings settings) {
    this.templates = templates;
    this.branding = branding;
    this.settings = settings;
  }

  Email render(EmailKind kind, EventData event) {
    boolean copy = event.has(EmailKinds.COPY_OF);
    Locale requested = copy ? null : event.customerLocale(); // the shop reads its own language
    EmailTemplate template = templates.select(kind, requested);
    Map<String, Object> context = context(kind, event, template, requested);
    String folder = template.language().toLanguageTag() + "/" + kind.name() + "/";
    var email =
        new Email(
            settings.from(),
            event.address("customerEmail"),
            subject(execute(template.subject(), context, folder + "subject.txt")),
            execute(template.text(), context, folder + "body.txt"),
            execute(template.html(), context, folder + "body.html"),
            branding.replyTo(),
            HEADERS);
    return copy ? ShopCopy.of(email, event.address(EmailKinds.COPY_TO), template.labels()) : email;
  }

  private Map<String, Object> context(
      EmailKind kind, EventData event, EmailTemplate template, @Nullable Locale requested) {
    Locale dates = formatLocale(requested, template.language());
    Locale fallback = event.currency().equals(Money.RUPIAH) ? INDONESIAN : settings.language();
    Locale amounts = requested == null ? fallback : dates;
    Map<String, Object> variables = TemplateVariables.of(kind, event, branding);
    variables.replaceAll((_, value) -> format(value, amounts, dates));
    return template.context(variables);
  }

  /** Formats follow the language of the template and the region of the customer or the shop. */
  private Locale formatLocale(@Nullable Locale requested, Locale template) {
    if (requested != null && requested.getLanguage().equals(template.getLanguage())) {
      return requested;
    }
    return settings.language().getLanguage().equals(template.getLanguage())
        ? settings.language()
        : template;
  }

  private Object format(Object value, Locale amounts, Locale dates) {
    return switch (value) {
      case Money money -> money.format(amounts);
      case Quantity quantity -> quantity.format(amounts);
      case Instant time -> timeFormats.get(dates).format(time);
      case List<?> list -> list.stream().map(each -> format(each, amounts, dates)).toList();
      case Map<?, ?> map -> {
        Map<Object, Object> formatted = new LinkedHashMap<>();
        map.forEach((name, each) -> formatted.put(name, format(each, amounts, dates)));
        yield formatted;
      }
      default -> value;
    };
  }

  private DateTimeFormatter timeFormat(Locale locale) {
    return new DateTimeFormatterBuilder()
        .appendLocalized(FormatStyle.LONG, null)
        .appendPattern(", HH:mm zzz")
        .toFormatter(locale)
        .withZone(settings.timeZone());
  }

  private static String execute(Template template, Map<String, Object> context, String file) {
    String output;
    try {
      output = template.execute(context);
    } catch (MustacheException e) {
      throw new RenderFailed("Template " + file + " failed: " + e.getMessage());
    }
    if (output.isBlank()) {
      throw new RenderFailed(
          "Template " + file + " is empty for this order; add text that every order has");
    }
    return output;
  }

  /** Mail clients would decode {@code =?} in a customer's text as an RFC 2047 encoded word. */
  private static String subject(String rendered) {
    String line =
        EventData.singleLine(LINE_BREAK.matcher(rendered).replaceAll(" ")).replace("=?", "= ?");
    return line.codePointCount(0, line.length()) <= MAX_SUBJECT_LENGTH
        ? line
        : line.substring(0, line.offsetByCodePoints(0, MAX_SUBJECT_LENGTH - 1)) + "…";
  }
}
