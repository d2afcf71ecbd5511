package id.kabar.model;

import id.kabar.model.Faults.Fault;
import id.kabar.notification.content.templates.DerivedBodies;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RawEmailProvider;
import id.kabar.notification.provider.Stage;
import id.kabar.support.mime.RawMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Records every email that it accepts. With idempotency keys, it keeps each for a day. */
final class SimulatedProvider implements RawEmailProvider {

  /** Receives the copy of each refund. */
  static final String SHOP = "books@shop.example";

  private static final Duration KEY_LIFETIME = Duration.ofDays(1);

  enum Response {
    ACCEPT,
    REJECT,
    REJECT_ADDRESS,
    /** The email is accepted, and the caller does not learn of it. */
    LOST
  }

  /** {@code mime} is null unless the email came in that format. */
  record Message(
      String id, UUID key, EmailName email, Email content, RawMessage mime, Instant at) {}

  /** One call for a customer's email. */
  record Call(UUID key, String to, boolean responseLost) {}

  private final Clock clock;
  private final List<Call> calls = new ArrayList<>();
  private final List<Message> accepted = new ArrayList<>();
  private final List<Message> copies = new ArrayList<>();
  private final Map<EmailName, Fault> faults = new HashMap<>();

  private int rejections;
  private FailureReport limit;
  private final Map<EmailName, String> limited = new HashMap<>();
  private boolean keys;
  private Response next = Response.ACCEPT;
  private Runnable duringCall = () -> {};

  SimulatedProvider(Clock clock) {
    this.clock = clock;
  }

  void reset(boolean supportsKeys) {
    calls.clear();
    accepted.clear();
    copies.clear();
    faults.clear();
    rejections = 0;
    limit = null;
    next = Response.ACCEPT;
    duringCall = () -> {};
    keys = supportsKeys;
  }

  /** Applies to the next call only. */
  void respond(Response response) {
    next = response;
  }

  /** Refuses every customer's email during the calls. Three recipients show that it is a limit. */
  void limitDuring(FailureReport reply, Runnable calls) {
    limit = reply;
    limited.clear();
    calls.run();
    limit = null;
    Fault fault = Set.copyOf(limited.values()).size() < 3 ? Fault.REJECTED : Fault.LIMITED;
    limited.keySet().forEach(email -> faults.put(email, fault));
  }

  void duringCalls(Runnable action) {
    duringCall = action;
  }

  List<Message> accepted() {
    return accepted;
  }

  List<Message> accepted(EmailName email) {
    return accepted.stream().filter(each -> each.email().equals(email)).toList();
  }

  List<Call> calls(UUID key) {
    return calls.stream().filter(each -> each.key().equals(key)).toList();
  }

  /** The shop's copies, which are always accepted, and are in no other list. */
  List<Message> copies() {
    return copies;
  }

  boolean hasAccepted(UUID key) {
    return accepted.stream().anyMatch(each -> each.key().equals(key));
  }

  /** Returns the calls that have failed since the previous invocation. */
  Map<EmailName, Fault> takeFaults() {
    Map<EmailName, Fault> taken = Map.copyOf(faults);
    faults.clear();
    return taken;
  }

  @Override
  public boolean supportsBrands() {
    return true;
  }

  @Override
  public boolean supportsAttachments() {
    return true;
  }

  @Override
  public boolean supportsIdempotencyKeys() {
    return keys;
  }

  @Override
  public String send(UUID key, Email email) {
    return receive(key, email, null);
  }

  @Override
  public String sendRaw(UUID key, RawEmail email, Handover handover) {
    handover.begin();
    return receive(key, DerivedBodies.CONVERTER.forStaff(email), email.message());
  }

  private String receive(UUID key, Email email, RawMessage mime) {
    duringCall.run();
    if (email.to().equals(SHOP)) {
      return underKey(copies, key).orElseGet(() -> acceptCopy(key, email)).id();
    }
    Response response = next;
    next = Response.ACCEPT;
    calls.add(new Call(key, email.to(), response == Response.LOST));
    Message message = underKey(accepted, key).orElseGet(() -> accept(key, email, mime, response));
    if (response == Response.LOST) {
      faults.put(message.email(), Fault.CALL_INTERRUPTED);
      throw new EmailNotSent(
          FailureReport.noResponse(Stage.HTTP_REQUEST, "timeout").withHint(FailureKind.UNKNOWN));
    }
    return message.id();
  }

  private Optional<Message> underKey(List<Message> messages, UUID key) {
    return messages.stream()
        .filter(each -> keys && each.key().equals(key))
        .filter(each -> each.at().plus(KEY_LIFETIME).isAfter(clock.instant()))
        .findFirst();
  }

  private Message acceptCopy(UUID key, Email email) {
    var name = EmailName.parse(email.subject().split("] ", 2)[1]);
    copies.add(new Message("copy-" + copies.size(), key, name, email, null, clock.instant()));
    return copies.getLast();
  }

  private Message accept(UUID key, Email email, RawMessage mime, Response response) {
    if (limit != null) {
      limited.put(EmailName.parse(email.subject()), email.to());
      throw new EmailNotSent(limit);
    }
    if (response == Response.REJECT || response == Response.REJECT_ADDRESS) {
      String reply = response == Response.REJECT ? nextRejection() : "No such user";
      faults.put(EmailName.parse(email.subject()), Fault.REJECTED);
      throw new EmailNotSent(FailureReport.http(422, null, reply).withHint(FailureKind.REJECTED));
    }
    var message =
        new Message(
            "message-" + accepted.size(),
            key,
            EmailName.parse(email.subject()),
            email,
            mime,
            clock.instant());
    accepted.add(message);
    return message;
  }

  /** Three equal rejections in a row would suspend sending, which only a limit does here. */
  private String nextRejection() {
    return rejections++ % 2 == 0 ? "invalid content" : "invalid subject";
  }
}
