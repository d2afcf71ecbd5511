package id.kabar.model;

import id.kabar.model.SteppedService.Reply;
import id.kabar.notification.web.MaskedAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What support staff do on their page. Kabar may reject any of it for the current state. */
final class Support {

  /** Starts the key of an email whose recipient is its only error. */
  static final String MISTYPED = "mistyped-";

  private final World world;
  private final Shop shop;
  private final Entrances entrances;
  private final Guarantees guarantees;

  Support(World world, Shop shop, Entrances entrances, Guarantees guarantees) {
    this.world = world;
    this.shop = shop;
    this.entrances = entrances;
    this.guarantees = guarantees;
  }

  /** Repeats the receipt. */
  void resend(Customer customer) {
    if (postToOrder(customer, "/emails", Map.of("reason", "requested", "key", newKey()))) {
      noteResentReceipt(customer);
    }
  }

  private void noteResentReceipt(Customer customer) {
    var receipt = new EmailName(customer.number, "receipt", "");
    guarantees.expiredData.checkNotResent(receipt);
    guarantees.duplicates.permitResend(receipt);
  }

  /** Also sends again what has failed. */
  void correct(Customer customer) {
    correct(
        customer,
        address ->
            postToOrder(customer, "/corrections", Map.of("to", address, "sendFailed", true)));
  }

  /** Right after a correction, another correction must not be the only way to send an email. */
  void checkCorrectedAddressCanBeTried(Customer customer) {
    if (!world.link.up) {
      return;
    }
    entrances.orderIdOf(customer).stream()
        .flatMap(
            id -> world.notificationService.get("/orders/" + id).required("emails").valueStream())
        .filter(
            email ->
                !email.path("otherRecipient").asBoolean(false)
                    && !email.path("redirected").asBoolean(false))
        .forEach(
            email -> {
              List<String> actions =
                  email.required("actions").valueStream().map(JsonNode::asString).toList();
              Guarantee.CORRECTED_ADDRESS_CAN_BE_TRIED.require(
                  email.required("situation").asString().equals("WAITING")
                      || actions.contains("SEND_AGAIN")
                      || !actions.contains("CORRECT_ADDRESS"),
                  email::toString);
            });
  }

  void correctAndResend(Customer customer) {
    correct(
        customer,
        address -> {
          if (postToOrder(
              customer,
              "/emails",
              Map.of("reason", "typo", "to", address, "correctAddress", true, "key", newKey()))) {
            noteResentReceipt(customer);
          }
        });
  }

  /** The correction holds even if the resend is rejected. */
  private void correct(Customer customer, Consumer<String> request) {
    if (world.link.up && entrances.orderIdOf(customer).isPresent()) {
      String address = Shop.newAddress(customer);
      shop.correct(customer, address).markRecorded(world.time.instant());
      request.accept(address);
    }
  }

  private boolean postToOrder(Customer customer, String route, Map<String, ?> body) {
    guarantees.resends.noteSentByPerson(email -> email.customer().equals(customer.number));
    return entrances
        .orderIdOf(customer)
        .map(id -> guarantees.resends.post("/orders/" + id + route, body).succeeded())
        .orElse(false);
  }

  void sendAgain(Step step) {
    step.pick(finishedEmails()).ifPresent(email -> sendAgain(email, Map.of()));
  }

  void sendAgain(Customer customer) {
    finishedEmailOf(customer).ifPresent(email -> sendAgain(email, Map.of()));
  }

  void sendAgainElsewhere(Step step) {
    step.pick(Stream.concat(limitedEmails(), finishedEmails().stream()).toList())
        .ifPresent(this::redirect);
  }

  void sendAgainElsewhere(Customer customer) {
    finishedEmailOf(customer).ifPresent(this::redirect);
  }

  private Optional<JsonNode> finishedEmailOf(Customer customer) {
    return finishedEmails().stream()
        .filter(each -> nameOf(each).customer().equals(customer.number))
        .findFirst();
  }

  /**
   * Counts from the oldest request without an order, so that a repeated step selects its resend.
   */
  void redirectRefused(Step step) {
    List<JsonNode> emails =
        limitedEmails()
            .filter(each -> !shop.reportOf(nameOf(each)).customer.hasOrder())
            .sorted(
                Comparator.comparingInt(
                    each -> shop.reports().indexOf(shop.reportOf(nameOf(each)))))
            .toList();
    step.pick(emails).ifPresent(email -> redirect(email, address -> resendTo(email, address)));
  }

  /** As the CLI does, it names the request and not the resend that is waiting. */
  private boolean resendTo(JsonNode email, String address) {
    UUID id = Views.idOf(email);
    EmailName name = nameOf(email);
    Reply reply =
        guarantees.resends.post(
            "/orders/" + email.required("orderId").asString() + "/emails",
            Map.of("reason", "typo", "to", address, "key", newKey()));
    Guarantee.REFUSED_EMAIL_CAN_BE_REDIRECTED.require(
        !reply.isProblem("email-under-way")
            || guarantees.ledger.claimed().contains(name)
            || guarantees.ledger.inDoubt().contains(name)
            || guarantees.views.list("refused=true").stream()
                .map(Views::idOf)
                .noneMatch(id::equals),
        email::toString);
    if (reply.succeeded()) {
      guarantees.resends.noteSentByPerson(name::equals);
      if (!world.provider.accepted(name).isEmpty()) {
        guarantees.duplicates.permitResend(
            name); // the command requests one more, without a warning
      }
    }
    return reply.succeeded();
  }

  private Stream<JsonNode> limitedEmails() {
    return guarantees.views.list("").stream()
        .filter(each -> each.required("situation").asString().equals("WAITING"))
        .filter(each -> guarantees.faults.of(nameOf(each)).contains(Faults.Fault.LIMITED));
  }

  private void redirect(JsonNode email) {
    redirect(email, address -> sendAgain(email, Map.of("to", address)));
  }

  private void redirect(JsonNode email, Predicate<String> sendTo) {
    if (guarantees.ledger.isCopy(Views.idOf(email))) {
      return; // the page offers no other address for it
    }
    EmailName name = nameOf(email);
    Customer customer = shop.reportOf(name).customer;
    String address = customer.mailbox("once" + customer.redirects.size());
    if (sendTo.test(address)) {
      customer.redirects.put(address, name);
      customer.rightAddress = Optional.of(address).filter(_ -> !customer.hasOrder());
    }
  }

  /** A second email is permitted only if the page has said that the first may have arrived. */
  private boolean sendAgain(JsonNode email, Map<String, ?> fields) {
    Map<String, Object> request = new HashMap<>(fields);
    request.put("key", newKey());
    Reply reply = post(email, "/send-again", request);
    boolean warned = reply.isProblem("may-have-arrived");
    if (warned) {
      request.put("acceptDuplicate", true);
      reply = post(email, "/send-again", request);
    }
    if (reply.succeeded()) {
      guarantees.resends.noteSentByPerson(each -> each.equals(nameOf(email)));
    }
    if (reply.succeeded() && !fields.isEmpty()) { // otherwise it may replay a dead letter
      guarantees.expiredData.checkNotResent(nameOf(email));
    }
    if (reply.succeeded() && warned) {
      guarantees.duplicates.permitForcedReplay(Views.idOf(email));
    }
    if (reply.succeeded()
        && !guarantees.ledger.isCopy(Views.idOf(email))
        && (warned
            || Set.of("SENT", "DELIVERED", "ARRIVED")
                .contains(email.required("situation").asString()))) {
      guarantees.duplicates.permitResend(nameOf(email));
    }
    return reply.succeeded();
  }

  /** "It arrived", for an email that the customer does have. */
  void confirmArrival(Step step) {
    step.pick(
            guarantees.views.list("attention=true").stream()
                .filter(each -> !world.provider.accepted(nameOf(each)).isEmpty())
                .toList())
        .filter(email -> post(email, "/arrived", Map.of()).succeeded())
        .ifPresent(email -> guarantees.ledger.permitAsSent(Views.idOf(email)));
  }

  void markHandled(Step step) {
    step.pick(finishedEmails())
        .filter(email -> post(email, "/handled", Map.of()).succeeded())
        .filter(email -> email.required("needsAttention").asBoolean())
        .map(Views::idOf)
        .ifPresent(
            id -> {
              guarantees.accounts.noteDiscarded(id);
              Guarantee.SUPPORT_CLOSES_ONLY_REJECTIONS.require(
                  world.provider.accepted().stream()
                      .filter(each -> each.key().equals(id))
                      .noneMatch(guarantees.duplicates::isKnownToHaveArrived),
                  () -> guarantees.ledger.nameOf(id) + " has arrived");
              Guarantee.VIEWS_AGREE.require(
                  guarantees.views.list("attention=true").stream()
                      .map(Views::idOf)
                      .noneMatch(id::equals),
                  () -> id + " still needs attention");
            });
  }

  void markReportsHandled() {
    for (JsonNode report :
        world.notificationService.get("/emails?attention=true").required("rejectedReports")) {
      guarantees.privacy.checkRejectedRecipient(report);
      Reply reply =
          world.notificationService.post(
              "/rejected-reports/" + report.required("id") + "/handled", Map.of());
      Guarantee.SUPPORT_CLOSES_ONLY_REJECTIONS.require(
          reply.succeeded() == report.path("reference").asString("").contains(MISTYPED),
          () -> report + ": " + reply);
    }
  }

  boolean canSearch(Customer customer) {
    return world.link.up
        && customer.isRecorded()
        && !customer.hasUnreportedOrder()
        && !customer.isExpired()
        && !customer.hasOpenCorrection()
        && !customer.has(Report.Type.ERASURE);
  }

  void search(Customer customer) {
    String address =
        customer
            .rightAddress
            .or(
                () ->
                    customer.all(Report.Type.ERASURE_OF_FORMER_ADDRESS).stream()
                        .flatMap(each -> Stream.ofNullable(each.text("replacedBy")))
                        .findAny())
            .orElse(customer.address());
    Guarantee.SEARCH_FINDS_CUSTOMER.require(
        !world.notificationService.get("/search?q=" + address).required("matches").isEmpty(),
        () -> address);
    if (!world
        .notificationService
        .get("/search?q=" + address)
        .findValuesAsString("recipient")
        .contains(MaskedAddress.of(address))) {
      return; // Limit: only a whole address finds the emails to staff that are about it
    }
    String name = address.substring(0, address.indexOf('@') + 1);
    Guarantee.SEARCH_FINDS_CUSTOMER.require(
        !found(name, "matches").isEmpty()
            && !found(name + "mistyped.example", "otherDomains").isEmpty(),
        () -> name);
  }

  /** What an erasure has hidden from the search for an address, no part of it may find. */
  void checkPartialSearches(List<Report> reports) {
    Stream<String> reported =
        reports.stream().flatMap(each -> Stream.of(each.text("to"), each.text("customerEmail")));
    Stream.concat(reported, Stream.of("erased@kabar.invalid", ExpiredData.PLACEHOLDER))
        .filter(
            address -> world.link.up && address != null && address.matches("[\\w.-]+@\\w+\\.\\w+"))
        .distinct()
        .forEach(
            address -> {
              List<JsonNode> partial =
                  found(address.substring(0, address.lastIndexOf('.')), "matches");
              Guarantee.VIEWS_AGREE.require(
                  found(address, "matches").containsAll(partial),
                  () -> "only a part of " + address + " finds " + partial);
            });
  }

  private List<JsonNode> found(String text, String list) {
    return world
        .notificationService
        .get("/search?q=" + text)
        .required(list)
        .valueStream()
        .map(match -> match.required("id"))
        .toList();
  }

  /** Those that need attention come first. */
  private List<JsonNode> finishedEmails() {
    return guarantees.views.list("").stream()
        .filter(each -> !each.required("situation").asString().equals("WAITING"))
        .sorted(Comparator.comparing(each -> !each.required("needsAttention").asBoolean()))
        .toList();
  }

  private Reply post(JsonNode email, String route, Map<String, ?> body) {
    return guarantees.resends.post(
        "/orders/" + email.required("orderId").asString() + "/emails/" + Views.idOf(email) + route,
        body);
  }

  private EmailName nameOf(JsonNode email) {
    return guarantees.ledger.nameOf(Views.idOf(email));
  }

  private UUID newKey() {
    return new UUID(1, world.time.millis());
  }
}
