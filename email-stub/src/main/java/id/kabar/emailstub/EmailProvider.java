package id.kabar.emailstub;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.http.Fault.EMPTY_RESPONSE;

import com.github.tomakehurst.wiremock.admin.Router;
import com.github.tomakehurst.wiremock.extension.AdminApiExtension;
import com.github.tomakehurst.wiremock.extension.ResponseTransformerV2;
import com.github.tomakehurst.wiremock.http.QueryParameter;
import com.github.tomakehurst.wiremock.http.Request;
import com.github.tomakehurst.wiremock.http.RequestMethod;
import com.github.tomakehurst.wiremock.http.Response;
import com.github.tomakehurst.wiremock.http.ResponseDefinition;
import com.github.tomakehurst.wiremock.stubbing.ServeEvent;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The provider's API, and the switches of its stub. */
class EmailProvider implements ResponseTransformerV2, AdminApiExtension {

  static final String NAME = "email-provider";

  private static final int MAX_CHARACTERS = 5 * 1024 * 1024;
  private static final int MAX_KEY_LENGTH = 255;
  private static final int KEYS_AT_ONCE = 100_000;

  private final Inbox inbox;
  private final Faults faults;
  private final @Nullable Webhooks webhooks;

  /**
   * @param webhooks null where nobody wants reports
   */
  EmailProvider(Inbox inbox, Faults faults, @Nullable Webhooks webhooks) {
    this.inbox = inbox;
    this.faults = faults;
    this.webhooks = webhooks;
  }

  @Override
  public String getName() {
    return NAME;
  }

  /** Only the route that names it is answered by it. */
  @Override
  public boolean applyGlobally() {
    return false;
  }

  @Override
  public Response transform(Response response, ServeEvent event) {
    try {
      return receive(event.getRequest(), response);
    } catch (Rejection e) {
      return rejected(e.response().upon(response));
    } catch (InterruptedException e) {
      // The stub is being stopped: this call ends as a provider's crash would end it.
      Thread.currentThread().interrupt();
      return rejected(Response.Builder.like(response).but().fault(EMPTY_RESPONSE).build());
    }
  }

  private Response receive(Request request, Response response) throws InterruptedException {
    if (request.getBody().length > LargeEmails.MAX_BYTES) {
      throw LargeEmails.tooLarge();
    }
    String key = key(request);
    Email email = Email.read(request.getBody(), inbox.attachments()).tracedBy(traceparent(request));
    if (email.length() > MAX_CHARACTERS) {
      throw LargeEmails.tooLarge();
    }
    Sha256 body = Sha256.of(request.getBody());
    Optional<Fault> fault = faults.striking(email.to());
    if (fault.isPresent() && fault.get().preventsDelivery()) {
      return struck(fault.get(), response);
    }
    Duration processing = fault.map(Fault::processing).orElse(Duration.ZERO);
    Inbox.Receipt receipt = inbox.receive(key, email, body, processing);
    StubResponse answer = StubResponse.json(202, Map.of("id", receipt.id()));
    if (receipt.repeated()) {
      answer = answer.with("Idempotency-Replayed", "true");
    } else if (webhooks != null) {
      webhooks.accepted(receipt.id(), email.to());
    }
    boolean struckAlready = processing.isPositive() && !receipt.repeated();
    return fault.isEmpty() || struckAlready
        ? answer.upon(response)
        : struck(fault.get(), answer.upon(response));
  }

  private Response struck(Fault fault, Response answer) {
    Response struck = fault.strike(answer);
    return fault.isError() ? rejected(struck) : struck;
  }

  private Response rejected(Response answer) {
    inbox.countRejection();
    return answer;
  }

  private static @Nullable String traceparent(Request request) {
    return request.containsHeader("traceparent") ? request.getHeader("traceparent") : null;
  }

  private static @Nullable String key(Request request) {
    if (!request.containsHeader("Idempotency-Key")) {
      return null;
    }
    String key = request.getHeader("Idempotency-Key");
    if (key.isBlank() || key.length() > MAX_KEY_LENGTH) {
      throw new Rejection("Idempotency-Key must have 1 to " + MAX_KEY_LENGTH + " characters.");
    }
    return key;
  }

  /** A lambda each, not one factory: WireMock finds the route of a task by the task's class. */
  @Override
  public void contributeAdminApiRoutes(Router router) {
    router.add(RequestMethod.GET, "/inbox", (admin, call, path) -> respond(call, this::inbox));
    router.add(RequestMethod.GET, "/inbox/keys", (admin, call, path) -> respond(call, this::keys));
    router.add(
        RequestMethod.GET,
        "/inbox/attachments/{sha256}",
        (admin, call, path) -> download(path.getOrDefault("sha256", "")));
    router.add(
        RequestMethod.DELETE, "/inbox", (admin, call, path) -> respond(call, this::clearInbox));
    router.add(RequestMethod.GET, "/faults", (admin, call, path) -> respond(call, this::faults));
    router.add(
        RequestMethod.PUT, "/faults", (admin, call, path) -> respond(call, this::replaceFaults));
    router.add(
        RequestMethod.DELETE, "/faults", (admin, call, path) -> respond(call, this::clearFaults));
    router.add(
        RequestMethod.GET, "/webhooks", (admin, call, path) -> respond(call, this::webhooks));
    router.add(
        RequestMethod.PUT,
        "/webhooks",
        (admin, call, path) -> respond(call, this::replaceWebhookFaults));
  }

  private StubResponse inbox(Request request) {
    boolean countsOnly =
        switch (parameter(request, "countsOnly").orElse("false")) {
          case "true" -> true;
          case "false" -> false;
          default -> throw new Rejection("'countsOnly' must be true or false.");
        };
    int limit = limit(request, Inbox.MESSAGES_KEPT);
    return StubResponse.json(
        200,
        inbox.contents(
            parameter(request, "key").orElse(null),
            // A + that is not encoded arrives as a space, and no address has one.
            parameter(request, "address").map(address -> address.replace(' ', '+')).orElse(null),
            countsOnly ? 0 : limit));
  }

  /** Never with the file's own media type, so that a browser does not render it. */
  private ResponseDefinition download(String sha256) {
    return inbox
        .attachments()
        .find(sha256)
        .map(
            content ->
                aResponse()
                    .withHeader("Content-Type", "application/octet-stream")
                    .withHeader("Content-Disposition", "attachment")
                    .withHeader("X-Content-Type-Options", "nosniff")
                    .withBody(content)
                    .build())
        .orElseGet(
            () ->
                StubResponse.problem(
                        404,
                        "not-found",
                        "Not found",
                        "No attachment has this SHA-256. Only the latest 16 MiB are kept.")
                    .asDefinition());
  }

  private StubResponse keys(Request request) {
    StringBuilder lines = new StringBuilder();
    inbox
        .keys(parameter(request, "after").orElse(null), limit(request, KEYS_AT_ONCE))
        .forEach(key -> lines.append(Json.write(KeyCounts.of(key))).append('\n'));
    return StubResponse.lines(lines.toString());
  }

  private record KeyCounts(
      String key,
      int accepted,
      int repeated,
      String bodyHash,
      String recipientHash,
      List<String> attachments) {

    static KeyCounts of(Map.Entry<String, KeyHistory> key) {
      KeyHistory history = key.getValue();
      return new KeyCounts(
          key.getKey(),
          history.accepted(),
          history.repeated(),
          history.body().hex(),
          HexFormat.of().toHexDigits(history.address()),
          history.attachments().stream().map(Sha256::hex).toList());
    }
  }

  private StubResponse clearInbox(Request request) {
    inbox.clear();
    return StubResponse.nothing(204);
  }

  private StubResponse faults(Request request) {
    return StubResponse.json(200, faults.inForce());
  }

  private StubResponse replaceFaults(Request request) {
    faults.replaceWith(request.getBodyAsString());
    return faults(request);
  }

  private StubResponse clearFaults(Request request) {
    faults.clear();
    return StubResponse.nothing(204);
  }

  private StubResponse webhooks(Request request) {
    return StubResponse.json(200, wanted().state());
  }

  private StubResponse replaceWebhookFaults(Request request) {
    wanted().replaceFaults(request.getBodyAsString());
    return webhooks(request);
  }

  private Webhooks wanted() {
    if (webhooks == null) {
      throw new Rejection("Delivery reports are disabled: EMAIL_STUB_WEBHOOK_URL is not set.");
    }
    return webhooks;
  }

  private static ResponseDefinition respond(ServeEvent call, Function<Request, StubResponse> task) {
    try {
      return task.apply(call.getRequest()).asDefinition();
    } catch (Rejection e) {
      return e.response().asDefinition();
    }
  }

  private static int limit(Request request, int most) {
    String limit = parameter(request, "limit").orElse(Integer.toString(most));
    if (!limit.matches("\\d{1,6}") || Integer.parseInt(limit) > most) {
      throw new Rejection("'limit' must be a number from 0 to " + most + ".");
    }
    return Integer.parseInt(limit);
  }

  private static Optional<String> parameter(Request request, String name) {
    QueryParameter parameter = request.queryParameter(name);
    return parameter != null && parameter.isPresent()
        ? Optional.of(parameter.firstValue())
        : Optional.empty();
  }
}
