package id.kabar.notification.content.preview;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.compose.EmailRenderer;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.kinds.Examples;
import id.kabar.notification.content.kinds.FolderKind;
import id.kabar.notification.content.kinds.ItemVariables;
import id.kabar.notification.content.kinds.RequestExample;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.event.Addresses;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Lets an operator preview emails, send a test email and export the built-in templates. */
@RestController
@RequestMapping("/email")
class EmailController {

  private static final Logger log = LoggerFactory.getLogger(EmailController.class);

  /** Starts the idempotency key of a test email, so that {@code kabar check} can recognize it. */
  private static final String TEST_KEY_PREFIX = "7e577e57-7e57-";

  private final EmailKinds kinds;
  private final Templates templates;
  private final EmailRenderer renderer;
  private final EmailProviders providers;

  EmailController(
      EmailKinds kinds, Templates templates, EmailRenderer renderer, EmailProviders providers) {
    this.kinds = kinds;
    this.templates = templates;
    this.renderer = renderer;
    this.providers = providers;
  }

  /**
   * The example to render.
   *
   * @param to the recipient; required for a test email
   * @param kind defaults to {@code receipt}
   * @param brand defaults to that of the fields, else to the default brand
   * @param fields fields of an order or an event that replace those of the example; for a folder
   *     kind, the body of a request or only its data
   */
  record ExampleRequest(
      @Nullable String to,
      @Nullable String kind,
      @Nullable String locale,
      @Nullable String brand,
      @Nullable Map<String, Object> fields) {}

  /**
   * A rendered example.
   *
   * @param templateError set if the kind's folder is invalid and earlier templates were used
   * @param language of the templates that were used
   * @param fallback whether the kind has no templates in the requested language
   * @param attachments the kind's fixed attachments
   * @param warnings mistakes in the templates or the data that do not stop the email
   */
  record ExamplePreview(
      String from,
      String to,
      @Nullable String replyTo,
      String subject,
      String text,
      String html,
      @Nullable String templateError,
      String kind,
      String language,
      @Nullable String requestedLocale,
      boolean fallback,
      List<FixedAttachment> attachments,
      List<String> warnings) {}

  /**
   * A file from the kind's folder.
   *
   * @param size in bytes
   */
  record FixedAttachment(String name, String contentType, int size) {}

  private record Example(
      @Nullable String brand,
      String kind,
      Email email,
      @Nullable Locale requested,
      Locale language) {}

  /**
   * The provider's response to a test email.
   *
   * @param answer the message id, or the complete failure response
   * @param settings the settings to check after a failure
   */
  record TestResult(boolean accepted, String answer, @Nullable String settings) {}

  @Operation(operationId = "previewExample", summary = "Render an example email")
  @GetMapping("/preview")
  ExamplePreview preview(
      @RequestParam(required = false) @Nullable String kind,
      @RequestParam(required = false) @Nullable String locale,
      @RequestParam(required = false) @Nullable String brand) {
    return previewFields(new ExampleRequest(null, kind, locale, brand, null));
  }

  @Operation(
      operationId = "previewCustomExample",
      summary = "Render an email from the given fields")
  @PostMapping("/preview")
  ExamplePreview previewFields(@RequestBody ExampleRequest request) {
    var warnings = new RenderWarnings();
    Example example = warnings.during(() -> render(request));
    Email email = example.email();
    Locale requested = example.requested();
    return new ExamplePreview(
        email.from(),
        email.to(),
        email.replyTo(),
        email.subject(),
        email.text(),
        email.html(),
        templates.error(example.brand(), example.kind()).orElse(null),
        example.kind(),
        example.language().toLanguageTag(),
        requested == null ? null : requested.toLanguageTag(),
        requested != null && !requested.getLanguage().equals(example.language().getLanguage()),
        email.attachments().stream()
            .map(
                file -> new FixedAttachment(file.name(), file.contentType(), file.content().length))
            .toList(),
        warnings.list());
  }

  @Operation(operationId = "sendTestEmail", summary = "Send a test email")
  @PostMapping("/test")
  TestResult test(@RequestBody ExampleRequest request, Principal operator) {
    if (request.to() == null || !Addresses.isValid(request.to().strip())) {
      throw Problems.badRequest("to: must be one address, such as me@example.com");
    }
    Email email = render(request).email();
    if (!email.attachments().isEmpty() && !providers.primary().supportsAttachments()) {
      return new TestResult(
          false,
          "Not sent: this kind has attachments, which the provider "
              + providers.primary().name()
              + " cannot send",
          "email.provider");
    }
    if (templates.hasBrandSender(email) && !providers.primary().supportsBrands()) {
      return new TestResult(false, providers.primary().withoutBrands(), "email.provider");
    }
    String key = TEST_KEY_PREFIX + UUID.randomUUID().toString().substring(TEST_KEY_PREFIX.length());
    try {
      String id = providers.primary().send(UUID.fromString(key), email, Handover.NONE);
      log.info("Operator {} sent a test email", operator.getName());
      return new TestResult(true, id, null);
    } catch (EmailNotSent e) {
      log.info("The test email of operator {} failed: {}", operator.getName(), e.report().masked());
      return new TestResult(false, e.report().describe(), e.whatToCheck());
    }
  }

  @Operation(operationId = "getTemplates", summary = "Get the built-in templates")
  @GetMapping("/templates")
  Map<String, String> builtInTemplates() {
    return templates.builtInSources();
  }

  private Example render(ExampleRequest request) {
    templates.reload(); // show a file that was saved a moment ago
    EmailKind kind = kind(request.kind());
    Locale locale = null;
    if (request.locale() != null && !request.locale().isBlank()) {
      locale = EventData.locale(request.locale());
      if (locale == null) {
        throw Problems.badRequest("locale: must be a language tag, such as id or en-GB");
      }
    }
    ObjectNode fields =
        JsonMapper.shared().valueToTree(requireNonNullElse(request.fields(), Map.of()));
    JsonNode body = kind instanceof FolderKind ? RequestExample.of(fields).body() : fields;
    String brand =
        StringUtils.hasText(request.brand())
            ? request.brand().strip().toLowerCase(Locale.ROOT)
            : EmailKinds.brandOf(kind, new EventData(body));
    if (brand != null && templates.brands().find(brand).isEmpty()) {
      throw Problems.badRequest("brand: " + templates.adviceForBrand(brand));
    }
    String hint = "";
    try {
      ObjectNode event;
      if (kind instanceof FolderKind) {
        ObjectNode example = templates.select(brand, kind, locale).template().example();
        if (example == null && fields.isEmpty()) {
          hint = ". A preview needs data: add example.json to the kind's folder";
        }
        event = RequestExample.event(kind, example, fields);
      } else {
        event = ofOrder(kind, fields);
      }
      if (request.to() != null) {
        DerivedEvents.addressTestTo(event, request.to().strip());
      }
      if (locale != null) {
        event.put("customerLocale", request.locale());
      }
      var data = new EventData(event);
      if (data.hasOrder()) {
        String currency = event.path("currency").stringValue("IDR");
        event.put("currency", currency.strip().toUpperCase(Locale.ROOT));
        ItemVariables.requireValid(data);
      }
      Locale requested = data.readerLocale();
      Templates.Selection selection = templates.select(brand, kind, requested);
      selection.branding().warnings().forEach(RenderWarnings::add);
      selection.template().warnings().forEach(RenderWarnings::add);
      Email email = renderer.render(kind, data, selection, /* mayBeLarge= */ true);
      return new Example(brand, kind.name(), email, requested, selection.template().language());
    } catch (UnreadableRecord | RenderFailed e) {
      throw Problems.badRequest(
          "Cannot render the " + kind.name() + " email: " + e.getMessage() + hint);
    }
  }

  private EmailKind kind(@Nullable String given) {
    String name =
        given == null || given.isBlank() ? "receipt" : given.strip().toLowerCase(Locale.ROOT);
    Set<String> known = templates.kinds();
    if (!known.contains(name)) {
      String create =
          TemplateCatalog.isKindName(name) ? "; or create " + templates.filesToCreate(name) : "";
      throw Problems.badRequest("kind: must be one of " + String.join(", ", known) + create);
    }
    return kinds.named(name).orElseGet(() -> new FolderKind(name));
  }

  private static ObjectNode ofOrder(EmailKind kind, ObjectNode fields) {
    if (fields.has("items") && !fields.has("totalAmount")) {
      throw Problems.badRequest("totalAmount: is required with items");
    }
    return Examples.complete(kind, fields);
  }
}
