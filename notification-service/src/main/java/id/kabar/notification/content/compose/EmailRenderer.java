package id.kabar.notification.content.compose;

import com.samskivert.mustache.MustacheException;
import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.brands.Branding;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.kinds.RequestExample;
import id.kabar.notification.content.templates.EmailTemplate;
import id.kabar.notification.content.templates.FormatTags;
import id.kabar.notification.content.templates.Links;
import id.kabar.notification.content.templates.NumberOrder;
import id.kabar.notification.content.templates.RenderLimitExceeded;
import id.kabar.notification.content.variables.TemplateVariables;
import id.kabar.notification.content.variables.ValueFormats;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.store.FailureReason;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Renders a complete event in the customer's language. The same event yields the same bytes until
 * the templates change, because providers reject a different body under a known idempotency key.
 */
@Component
public class EmailRenderer {

  /** RFC 3834: suppresses out-of-office replies. */
  static final Map<String, String> HEADERS = Map.of("Auto-Submitted", "auto-generated");

  /** Far above any real subject, and below the limits of providers. */
  private static final int MAX_SUBJECT_LENGTH = 500;

  private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\R\\s*");

  private final Templates templates;

  /** A large rendering may take tens of megabytes, and a core for seconds. */
  private final Semaphore largeRenderings = new Semaphore(1, true);

  /** Their memory must not grow with the cores. They never wait for a large one. */
  private final Semaphore smallRenderings = new Semaphore(2);

  EmailRenderer(Templates templates) {
    this.templates = templates;
  }

  /** Unless the email may be large, its templates have the limit of a small lane. */
  Email render(EmailKind kind, EventData event, boolean mayBeLarge) {
    var selection = templates.select(EmailKinds.brandOf(kind, event), kind, event.readerLocale());
    return render(kind, event, selection, mayBeLarge);
  }

  public Email render(
      EmailKind kind, EventData event, Templates.Selection selection, boolean mayBeLarge) {
    EmailTemplate template = selection.template();
    if (event.isRequested()
        && !event.has("secret")
        && template.example() != null
        && RequestExample.of(template.example()).body().path("secret").booleanValue(false)) {
      RenderWarnings.add(
          "the request lacks \"secret\": true, which example.json has, so support can read this email");
    }
    Map<String, Object> context = context(kind, event, template, selection.branding());
    Object given = context.getOrDefault("data", "");
    context.put("data", ExpectedData.of(given, template));
    if (!mayBeLarge) {
      context.put(EmailTemplate.LOWER_LIMIT, (int) Downloads.MAX_SMALL_BYTES);
    }
    Semaphore renderings = mayBeLarge ? largeRenderings : smallRenderings;
    renderings.acquireUninterruptibly();
    try {
      return render(kind, event, selection, context);
    } catch (ExpectedData.NotAList e) {
      throw RenderFailed.permanently(FailureReason.TEMPLATE_FAILED, String.valueOf(e.getMessage()));
    } catch (RenderFailed e) {
      if (e.exceedsLimit()) {
        throw e; // without the example's types, a list could be skipped unnoticed
      }
      // The example's types must not cost an email that renders without them.
      context.put("data", given);
      Email email = render(kind, event, selection, context);
      RenderWarnings.add(
          "the types in example.json were not applied to the data: " + e.getMessage());
      return email;
    } finally {
      renderings.release();
    }
  }

  private Email render(
      EmailKind kind, EventData event, Templates.Selection selection, Map<String, Object> context) {
    EmailTemplate template = selection.template();
    String folder = template.language().toLanguageTag() + "/" + kind.name() + "/";
    boolean rightToLeft = Boolean.TRUE.equals(context.get("rightToLeft"));
    String subject = execute(template.subject(), context, folder + "subject.txt");
    String text = execute(template.text(), context, folder + template.textFile());
    String html = execute(template.html(), context, folder + "body.html");
    if (Links.hasIncompleteHref(html)) {
      throw incompleteLink(folder + "body.html");
    }
    // A customer's text that only resembles such a link must not cost the email.
    if (Links.lacksHost(text)
        && !Links.lacksHost(context.values().toString().replaceAll("[,}\\]]", "\n"))) {
      throw incompleteLink(folder + template.textFile());
    }
    var email =
        new Email(
            selection.branding().from(),
            event.address("customerEmail"),
            subject(NumberOrder.inText(subject, rightToLeft)),
            NumberOrder.inText(text, rightToLeft),
            NumberOrder.inHtml(html, rightToLeft),
            selection.branding().replyTo(),
            HEADERS,
            selection.attachments());
    return event.lineage().isCopy()
        ? ShopCopy.of(email, event.address(DerivedEvents.COPY_TO), template.labels())
        : email;
  }

  private static RenderFailed incompleteLink(String file) {
    return RenderFailed.permanently(
        FailureReason.TEMPLATE_FAILED,
        "Template "
            + file
            + " has a link without a host, or whose scheme is not http or https. A request with corrected data needs a new key");
  }

  private static Map<String, Object> context(
      EmailKind kind, EventData event, EmailTemplate template, Branding branding) {
    Locale requested = event.readerLocale();
    var formats =
        new ValueFormats(
            withLatinDigits(formatLocale(requested, template.language(), branding), branding),
            requested == null ? withLatinDigits(branding.language(), branding) : null,
            branding.timeZone());
    Currency currency = event.hasOrder() ? event.currency() : null;
    Map<String, Object> variables = TemplateVariables.of(kind, event, branding.variables());
    variables.replaceAll((_, value) -> formats.format(value, currency));
    variables.put(FormatTags.VARIABLE, FormatTags.lambda(formats));
    return template.context(variables);
  }

  /** Formats follow the language of the template and the region of the customer or the shop. */
  private static Locale formatLocale(
      @Nullable Locale requested, Locale template, Branding branding) {
    boolean shopsLanguage = branding.language().getLanguage().equals(template.getLanguage());
    if (requested != null && requested.getLanguage().equals(template.getLanguage())) {
      boolean onlyLanguage = requested.equals(Locale.of(requested.getLanguage()));
      return onlyLanguage && shopsLanguage && branding.languageIsSet()
          ? branding.language()
          : requested;
    }
    return shopsLanguage ? branding.language() : template;
  }

  /** Amounts then match dates and quantities. Templates from before the list keep their digits. */
  private static Locale withLatinDigits(Locale locale, Branding branding) {
    return locale.getLanguage().equals("ar")
            && branding.languages().stream().anyMatch(listed -> listed.getLanguage().equals("ar"))
        ? Locale.forLanguageTag(locale.stripExtensions().toLanguageTag() + "-u-nu-latn")
        : locale;
  }

  private static String execute(
      EmailTemplate.Part template, Map<String, Object> context, String file) {
    String output;
    try {
      output = template.execute(context);
    } catch (ValueFormats.NotFormattable e) {
      throw RenderFailed.permanently(
          FailureReason.TEMPLATE_FAILED,
          "Template "
              + file
              + " failed: "
              + e.getMessage()
              + ". A request with corrected data needs a new key");
    } catch (RenderLimitExceeded e) {
      var failed =
          RenderFailed.permanently(
              FailureReason.TEMPLATE_FAILED, "Template " + file + " failed: " + e.getMessage());
      failed.initCause(e);
      throw failed;
    } catch (MustacheException e) {
      if (e.getCause() instanceof ExpectedData.NotAList cause) {
        throw cause;
      }
      throw new RenderFailed("Template " + file + " failed: " + e.getMessage());
    }
    if (output.isBlank()) {
      throw new RenderFailed(
          "Template " + file + " is empty for this email; add text that every email has");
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
