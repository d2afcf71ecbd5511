package id.kabar.model;

import id.kabar.model.Faults.Fault;
import id.kabar.model.SimulatedProvider.Call;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * Checks what the list and the order's page say about the address of each email against the address
 * that the provider has received.
 */
final class Destinations {

  private static final List<String> ACCEPTED = List.of("SENT", "DELIVERED");

  private static final List<String> FAILED =
      List.of("ADDRESS_UNKNOWN", "BOUNCED", "SUPPRESSED", "MAILBOX_FULL", "BLOCKED", "UNDELIVERED");

  private final World world;
  private final Shop shop;
  private final Ledger ledger;
  private final Views views;
  private final Faults faults;
  private final Set<UUID> unrecorded = new HashSet<>();

  Destinations(World world, Shop shop, Ledger ledger, Views views, Faults faults) {
    this.world = world;
    this.shop = shop;
    this.ledger = ledger;
    this.views = views;
    this.faults = faults;
  }

  void noteUnrecordedCall(UUID email) {
    unrecorded.add(email);
  }

  void check() {
    List<Customer> corrected =
        shop.customers().stream().filter(each -> each.hasInKabar(Report.Type.CORRECTION)).toList();
    if (!world.link.up || corrected.isEmpty()) {
      return;
    }
    List<JsonNode> listed = views.list("");
    for (Customer customer : corrected) {
      world
          .orderOf(customer)
          // Limit: without the order's address, Kabar compares times.
          .filter(order -> !order.required("customerEmail").asString().endsWith("@kabar.invalid"))
          .filter(_ -> !customer.hasOnceExpired())
          .ifPresent(order -> check(customer, order, listed));
    }
  }

  private void check(Customer customer, JsonNode order, List<JsonNode> listed) {
    String current = order.required("customerEmail").asString();
    JsonNode page = world.notificationService.get("/orders/" + order.required("id").asString());
    for (JsonNode email : page.required("emails")) {
      if (email.hasNonNull("id") && isRecorded(Views.idOf(email))) {
        checkFlags(email, customer, current);
        listed.stream()
            .filter(row -> row.get("id").equals(email.get("id")))
            .filter(row -> row.get("orderId").equals(order.get("id")))
            .forEach(row -> checkFlags(row, customer, current));
        checkReplacement(email, current);
      }
    }
  }

  /** Limit: after a crash or a restore, the ledger lacks the call, and Kabar compares times. */
  private boolean isRecorded(UUID email) {
    return !world.provider.calls(email).isEmpty()
        && !unrecorded.contains(email)
        && !faults.of(ledger.nameOf(email)).contains(Fault.LEDGER_LOST);
  }

  private void checkFlags(JsonNode email, Customer customer, String current) {
    UUID id = Views.idOf(email);
    List<Call> calls = world.provider.calls(id);
    List<String> received = receivedBy(id);
    String situation = email.required("situation").asString();
    boolean before = email.required("beforeCorrection").asBoolean();
    boolean during = email.required("duringCorrection").asBoolean();
    boolean inDoubt = calls.stream().anyMatch(Call::responseLost);
    boolean holds;
    if (shop.reportOf(ledger.nameOf(id)).hasOwnRecipient()
        || customer.redirects.containsKey(calls.getLast().to())) {
      holds = !before && !during;
    } else if (before) {
      holds =
          !received.contains(current) && calls.stream().anyMatch(it -> !it.to().equals(current));
    } else if (during) {
      holds = inDoubt && calls.stream().map(it -> it.to().equals(current)).distinct().count() == 2;
    } else if (ACCEPTED.contains(situation)) {
      holds = received.stream().allMatch(current::equals);
    } else {
      holds = !FAILED.contains(situation) || inDoubt || calls.getLast().to().equals(current);
    }
    Guarantee.SHOWN_ADDRESS_IS_TRUE.require(
        holds, () -> "the order has %s, and the provider %s: %s".formatted(current, calls, email));
  }

  private void checkReplacement(JsonNode email, String current) {
    if (!email.hasNonNull("replacedBy")) {
      return;
    }
    UUID resend = UUID.fromString(email.required("replacedBy").asString());
    String summary = email.required("summary").asString();
    List<String> received = isRecorded(resend) ? receivedBy(resend) : List.of();
    if (summary.contains("the corrected address") || summary.contains("the current address")) {
      boolean atCurrent = !summary.contains("but not to");
      Guarantee.SHOWN_ADDRESS_IS_TRUE.require(
          received.stream().allMatch(each -> each.equals(current) == atCurrent),
          () ->
              "the order has %s, and the resend went to %s: %s"
                  .formatted(current, received, email));
    }
  }

  private List<String> receivedBy(UUID email) {
    return world.provider.accepted().stream()
        .filter(each -> each.key().equals(email))
        .map(each -> each.content().to())
        .toList();
  }
}
