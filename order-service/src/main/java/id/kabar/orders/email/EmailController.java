package id.kabar.orders.email;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.api.ValidBody;
import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.rejection.RejectedRequests;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.intake.rejection.ReportRoute;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.web.Customer;
import id.kabar.orders.order.web.EventViews;
import id.kabar.orders.order.web.RecordedResponse;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Accepts requested emails, and shows what was recorded. */
@Tag(
    name = "emails",
    description = "Messages that the shop has written, and emails of its own kinds.")
@RestController
@RequestMapping(path = "/emails", produces = MediaType.APPLICATION_JSON_VALUE)
class EmailController {

  @Schema(name = "EmailList")
  record EmailList(
      List<EmailView> emails,
      @Schema(description = "Whether the list is full, so that more may match") boolean more) {}

  private final RequestedEmails requested;
  private final RecordedEmails recorded;
  private final EventViews views;
  private final RejectedRequests rejected;

  EmailController(
      RequestedEmails requested,
      RecordedEmails recorded,
      EventViews views,
      RejectedRequests rejected) {
    this.rejected = rejected;
    this.requested = requested;
    this.recorded = recorded;
    this.views = views;
  }

  @Operation(summary = "Request an email")
  @ApiResponse(responseCode = "201", description = "Recorded; the recipient gets one email")
  @ApiResponse(responseCode = "200", description = "This kind and key were already recorded")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(
      responseCode = "409",
      description = "This kind and key were used for another recipient, order or reference")
  @ReportRoute(Report.EMAIL)
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<AcceptedEmail> requestEmail(
      @RequestBody(required = true) @ValidBody SendEmail request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    Recorded<AcceptedEmail> email =
        requested.request(request, Origin.Http.REQUEST, requireNonNullElse(warnings, List.of()));
    rejected.accepted(request.toReport(), email.created());
    return RecordedResponse.of(email)
        .location(URI.create("/emails/" + email.value().id()))
        .body(email.value());
  }

  @Operation(
      summary = "Record the address to which an email is sent again",
      description = "For notification-service. Sends nothing.")
  @ApiResponse(responseCode = "204", description = "Search and erasure find the email by it")
  @ApiResponse(responseCode = "404", description = "Email not found")
  @ApiResponse(responseCode = "409", description = "The email was erased")
  @PostMapping(path = "/{id}/recipients", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<Void> addEmailRecipient(
      @PathVariable UUID id, @RequestBody(required = true) @ValidBody AddRecipient request) {
    if (!requested.addRecipient(id, request.to())) {
      throw notFound(id);
    }
    return ResponseEntity.noContent().build();
  }

  @Operation(summary = "Find emails by key, reference or recipient")
  @ApiResponse(
      responseCode = "200",
      description = "The newest " + RecordedEmails.MAX_LISTED + " emails, newest first")
  @ApiResponse(responseCode = "400", description = "Invalid parameter")
  @GetMapping
  EmailList listEmails(
      @RequestParam(required = false) @Nullable String key,
      @RequestParam(required = false) @Nullable String kind,
      @RequestParam(required = false) @Nullable String to,
      @RequestParam(required = false) @Nullable String reference) {
    Fields fields = new Fields();
    String wantedKey = fields.read("key", key, EmailController::identifier);
    String wantedKind = fields.read("kind", kind, text -> FolderName.read(text).value());
    EmailAddress recipient = fields.read("to", to, EmailAddress::readStored);
    String wantedReference = fields.read("reference", reference, EmailController::identifier);
    if (key == null && to == null && reference == null) {
      fields.reject("key", "is required unless to or reference is given");
    }
    fields.requireValid();
    List<EmailView> found = recorded.list(recipient, wantedKind, wantedKey, wantedReference);
    return new EmailList(found, found.size() == RecordedEmails.MAX_LISTED);
  }

  private static String identifier(String typed) {
    String text = TypedText.trimmed(typed);
    if (text.isEmpty() || text.indexOf(0) >= 0) {
      throw new InvalidValue("must be the key or reference of an email, such as INV/2026/0042");
    }
    return text;
  }

  @Operation(summary = "Get an email by its id or its event's id")
  @ApiResponse(responseCode = "200", description = "What was recorded")
  @ApiResponse(responseCode = "404", description = "Email not found")
  @GetMapping("/{id}")
  EmailView getEmail(@PathVariable UUID id) {
    return recorded.find(id).orElseThrow(() -> notFound(id));
  }

  @Operation(summary = "Get an email's event with its publication state")
  @ApiResponse(responseCode = "200", description = "A list of one event, in the form of an order's")
  @ApiResponse(responseCode = "404", description = "Email not found")
  @GetMapping("/{id}/events")
  EventViews.EventList listEmailEvents(@PathVariable UUID id) {
    return views.listOf(event(id));
  }

  @Operation(summary = "Get the personal fields of an email's event")
  @ApiResponse(
      responseCode = "200",
      description = "The fields that orders.events.addresses=false omits from events")
  @ApiResponse(responseCode = "404", description = "Email not found")
  @GetMapping("/{id}/customer")
  Customer getEmailRecipient(@PathVariable UUID id) {
    return Customer.of(event(id));
  }

  @Operation(
      summary = "Get the recipient and data of a secret email",
      description = "For notification-service. Requires the scope emails:secrets.")
  @ApiResponse(responseCode = "200", description = "The fields that its event omits")
  @ApiResponse(responseCode = "404", description = "No secret email has this id")
  @GetMapping("/{id}/secret")
  ResponseEntity<SecretView> getEmailSecret(@PathVariable UUID id) {
    return ResponseEntity.ok()
        .cacheControl(CacheControl.noStore())
        .body(recorded.secret(id).orElseThrow(() -> notFound(id)));
  }

  private EmailRequested event(UUID id) {
    return recorded.event(id).orElseThrow(() -> notFound(id));
  }

  private static ErrorResponseException notFound(UUID id) {
    return Problem.NOT_FOUND.exception(
        "There is no email " + id + ". Find it with GET /emails?key= or GET /emails?to=.");
  }
}
