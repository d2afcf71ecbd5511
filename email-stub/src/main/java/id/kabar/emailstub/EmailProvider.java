package id.kabar.emailstub;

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
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The provider's API, and the switches of its stub. */
class EmailProvider implements ResponseTransformerV2, AdminApiExtension {

  static final String NAME = "email-provider";

  private static final int LONGEST_BODY = 5 * 1024 * 1024;
  private static final int LONGEST_KEY = 255;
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
    } catch (Refusal e) {
      return refused(e.answer().upon(response));
    } catch (InterruptedException e) {
      // The stub is being stopped: this call ends as a provider's crash would end it.
      Thread.currentThread().interrupt();
      return refused(Response.Builder.like(response).but().fault(EMPTY_RESPONSE).build());
    }
  }

  private Response receive(Request request, Response response) throws InterruptedException {
    if (request.getBody().length > LONGEST_BODY) {
      throw new Refusal(413, "too-large", "Too large", "An email must not exceed 5 MB.");
    }
    String key = key(request);
    Email email = Email.read(request.getBodyAsString()).tracedBy(traceparent(request));
    Sha256 body = Sha256.of(request.getBody());
    Optional<Fault> fault = faults.striking(email.to());
    if (fault.isPresent() && fault.get().preventsDelivery()) {
      return struck(fault.get(), response);
    }
    Duration processing = fault.map(Fault::processing).orElse(Duration.ZERO);
    Inbox.Receipt receipt = inbox.receive(key, email, body, processing);
    Answer answer = Answer.json(202, Map.of("id", receipt.id()));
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
    return fault.isError() ? refused(struck) : struck;
  }

  private Response refused(Response answer) {
    inbox.refuse();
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
    if (key.isBlank() || key.length() > LONGEST_KEY) {
      throw new Refusal("Idempotency-Key must have 1 to " + LONGEST_KEY + " characters.");
    }
    return key;
  }

  /** A lambda each, not one factory: WireMock finds the route of a task by the task's class. */
  @Override
  public void contributeAdminApiRoutes(Router router) {
    router.add(RequestMethod.GET, "/inbox", (admin, call, path) -> answer(call, this::inbox));
    router.add(RequestMethod.GET, "/inbox/keys", (admin, call, path) -> answer(call, this::keys));
    router.add(
        RequestMethod.DELETE, "/inbox", (admin, call, path) -> answer(call, this::clearInbox));
    router.add(RequestMethod.GET, "/faults", (admin, call, path) -> answer(call, this::faults));
    router.add(
        RequestMethod.PUT, "/faults", (admin, call, path) -> answer(call, this::replaceFaults));
    router.add(
        RequestMethod.DELETE, "/faults", (admin, call, path) -> answer(call, this::clearFaults));
    router.add(RequestMethod.GET, "/webhooks", (admin, call, path) -> answer(call, this::webhooks));
    router.add(
        RequestMethod.PUT,
        "/webhooks",
        (admin, call, path) -> answer(call, this::replaceWebhookFaults));
  }

  private Answer inbox(Request request) {
    boolean countsOnly =
        switch (parameter(request, "countsOnly").orElse("false")) {
          case "true" -> true;
          case "false" -> false;
          default -> throw new Refusal("'countsOnly' must be true or false.");
        };
    int limit = limit(request, Inbox.MESSAGES_KEPT);
    return Answer.json(
        200,
        inbox.contents(
            parameter(request, "key").orElse(null),
            // A + that is not encoded arrives as a space, and no address has one.
            parameter(request, "address").map(address -> address.replace(' ', '+')).orElse(null),
            countsOnly ? 0 : limit));
  }

  private Answer keys(Request request) {
    StringBuilder lines = new StringBuilder();
    inbox
        .keys(parameter(request, "after").orElse(null), limit(request, KEYS_AT_ONCE))
        .forEach(key -> lines.append(Json.write(KeyCounts.of(key))).append('\n'));
    return Answer.lines(lines.toString());
  }

  private record KeyCounts(String key, int accepted, int repeated, String bodyHash) {

    static KeyCounts of(Map.Entry<String, KeyHistory> key) {
      KeyHistory history = key.getValue();
      return new KeyCounts(
          key.getKey(), history.accepted(), history.repeated(), history.body().hex());
    }
  }

  private Answer clearInbox(Request request) {
    inbox.clear();
    return Answer.nothing(204);
  }

  private Answer faults(Request request) {
    return Answer.json(200, faults.inForce());
  }

  private Answer replaceFaults(Request request) {
    faults.replaceWith(request.getBodyAsString());
    return faults(request);
  }

  private Answer clearFaults(Request request) {
    faults.clear();
    return Answer.nothing(204);
  }

  private Answer webhooks(Request request) {
    return Answer.json(200, wanted().state());
  }

  private Answer replaceWebhookFaults(Request request) {
    wanted().replaceFaults(request.getBodyAsString());
    return webhooks(request);
  }

  private Webhooks wanted() {
    if (webhooks == null) {
      throw new Refusal("Delivery reports are disabled: EMAIL_STUB_WEBHOOK_URL is not set.");
    }
    return webhooks;
  }

  private static ResponseDefinition answer(ServeEvent call, Function<Request, Answer> task) {
    try {
      return task.apply(call.getRequest()).asDefinition();
    } catch (Refusal e) {
      return e.answer().asDefinition();
    }
  }

  private static int limit(Request request, int most) {
    String limit = parameter(request, "limit").orElse(Integer.toString(most));
    if (!limit.matches("\\d{1,6}") || Integer.parseInt(limit) > most) {
      throw new Refusal("'limit' must be a number from 0 to " + most + ".");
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
