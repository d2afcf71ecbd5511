package id.kabar.notification.content.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.brands.GivenBrands;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.kinds.Examples;
import id.kabar.notification.content.kinds.GivenKinds;
import id.kabar.notification.content.kinds.ReceiptEmail;
import id.kabar.notification.content.preview.GivenPreview;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.provider.Email;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.operators.diagnostics.Diagnostic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.node.ObjectNode;

/** The content beans with the built-in kinds, wired without Spring. */
public final class GivenContent {

  public final EmailKinds kinds;
  public final Templates templates;
  public final Diagnostic diagnostic;
  final EmailRenderer renderer;
  private final EmailSettings email;

  /** Takes names of {@code email} settings and their values in turn. */
  public GivenContent(String... namesAndValues) {
    this(List.of(), namesAndValues);
  }

  public GivenContent(List<EmailKind> custom, String... namesAndValues) {
    this(Stream.concat(GivenKinds.builtIn(), custom.stream()), namesAndValues);
  }

  private GivenContent(Stream<EmailKind> classes, String... namesAndValues) {
    var environment = new MockEnvironment();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      environment.setProperty("email." + namesAndValues[i], namesAndValues[i + 1]);
    }
    email = GivenSettings.email(namesAndValues);
    var branding = GivenBrands.branding(environment, email);
    var copies = GivenKinds.copies(environment);
    kinds = GivenKinds.of(classes.toList(), copies);
    templates = GivenBrands.templates(kinds, branding, copies, email);
    diagnostic = GivenPreview.diagnostic(templates, kinds, branding);
    renderer = new EmailRenderer(templates);
  }

  /** With a template folder and one built-in kind: compiling the others takes most of the time. */
  public static GivenContent withReceiptIn(Path folder, String... namesAndValues) {
    return new GivenContent(Stream.of(new ReceiptEmail()), settings(folder, namesAndValues));
  }

  /** With a template folder. */
  public static GivenContent in(Path folder, String... namesAndValues) {
    return new GivenContent(settings(folder, namesAndValues));
  }

  private static String[] settings(Path folder, String... namesAndValues) {
    return Stream.concat(Stream.of("templates", folder.toString()), Stream.of(namesAndValues))
        .toArray(String[]::new);
  }

  /** Backdates the file, so that it counts as completely copied. */
  public static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(0));
  }

  public EmailComposer composer(OrderService orders) {
    return composer(orders, mock(Downloads.class));
  }

  EmailComposer composer(OrderService orders, Downloads downloads) {
    var messages = new MessageEmails(downloads, templates, email);
    return new EmailComposer(
        kinds, templates, renderer, messages, orders, mock(CorrectedOrders.class, RETURNS_MOCKS));
  }

  /** Returns the example of a kind with some fields replaced; ' stands for " in the JSON. */
  public Envelope event(String kind, String fields) {
    EmailKind found = kinds.named(kind).orElseThrow();
    ObjectNode given = EventJson.parse(fields.replace('\'', '"').getBytes(UTF_8));
    return kinds.read(found.eventType(), EventJson.write(Examples.complete(found, given)));
  }

  public Email email(String kind, String fields) {
    return email(event(kind, fields));
  }

  public Email email(Envelope event) {
    return email(event, /* mayBeLarge= */ true);
  }

  Email email(Envelope event, boolean mayBeLarge) {
    var data = new EventData(EventJson.parse(event.data()));
    return renderer.render(kinds.of(event.type(), data), data, mayBeLarge);
  }
}
