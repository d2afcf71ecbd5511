package id.kabar.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks what {@code kabar export} reads about one customer, and about their former address. */
final class Exports {

  private final World world;
  private final Shop shop;
  private final Entrances entrances;

  Exports(World world, Shop shop, Entrances entrances) {
    this.world = world;
    this.shop = shop;
    this.entrances = entrances;
  }

  /** Prefers a corrected order, because only that has two people's data. */
  void check(Step step) {
    if (world.link.up) {
      step
          .pick(shop.customers().stream().filter(it -> it.formerAddress().isPresent()).toList())
          .or(() -> step.pick(shop.customers()))
          .stream()
          .flatMap(it -> Stream.concat(Stream.of(it.address()), it.formerAddress().stream()))
          .forEach(this::check);
    }
  }

  private void check(String address) {
    JsonNode orders = export(address, "orders");
    JsonNode emails = export(address, "requestedEmails");
    String text = orders.toString() + emails;
    Guarantee.EXPORT_HAS_ONLY_OWN_DATA.require(
        !text.replace(address, "").contains("@example.com"),
        () -> "the export of " + address + " has another address: " + text);
    List<String> numbers = orders.findValuesAsString("orderNumber");
    for (Customer customer : shop.customers()) {
      boolean known = customer.addresses().contains(address);
      Optional<String> inKabar = known ? entrances.addressOf(customer) : Optional.empty();
      boolean theirs = known && inKabar.map(address::equals).orElse(true);
      Guarantee.EXPORT_HAS_ONLY_OWN_DATA.require(
          theirs || !text.contains(customer.marker()),
          () -> "the export of " + address + " has data of " + customer + ": " + text);
      Guarantee.EXPORT_LISTS_OWN_ORDERS.require(
          !theirs
              || inKabar.isEmpty()
              || !customer.isRecorded()
              || numbers.contains(customer.number),
          () -> "the export of " + address + " lacks the order " + customer + ": " + text);
    }
    List<JsonNode> events = new ArrayList<>(orders.findValues("event"));
    events.addAll(emails.findValues("event"));
    if (!events.isEmpty()) {
      JsonNode outcomes =
          world
              .notificationService
              .post("/erasures/export", Map.of("events", events))
              .requireSuccess();
      Guarantee.EXPORT_LISTS_OWN_ORDERS.require(
          outcomes.required("outcomes").valueStream().filter(it -> !it.isEmpty()).count()
              == events.size(),
          () -> events + " have the outcomes " + outcomes);
    }
  }

  /** No run has more than one page. */
  private JsonNode export(String address, String list) {
    return world
        .orderService
        .post("/erasures/export", Map.of("address", address, "list", list))
        .requireSuccess()
        .required("entries");
  }
}
