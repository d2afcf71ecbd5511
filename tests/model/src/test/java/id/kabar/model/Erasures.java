package id.kabar.model;

import static id.kabar.model.Report.Type.CORRECTION;
import static id.kabar.model.Report.Type.ERASURE;
import static id.kabar.model.Report.Type.ERASURE_OF_FORMER_ADDRESS;

import id.kabar.model.Report.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Erases an address as {@code kabar erase} does, and determines the orders that this covers. */
final class Erasures {

  private final World world;
  private final Shop shop;
  private final Entrances entrances;
  private final Operator operator;
  private final Guarantees guarantees;

  Erasures(World world, Shop shop, Entrances entrances, Operator operator, Guarantees guarantees) {
    this.world = world;
    this.shop = shop;
    this.entrances = entrances;
    this.operator = operator;
    this.guarantees = guarantees;
  }

  boolean canErase(Customer customer) {
    return !customer.has(ERASURE)
        && customer.reports.stream().anyMatch(each -> each.inKabar || each.isOpenRow())
        && isReady(customer);
  }

  boolean canEraseFormerAddress(Customer customer) {
    return canErase(customer) && formerAddressOf(customer).isPresent();
  }

  /** Limit: after a restore, the manual has the lost reports repeated before any erasure. */
  boolean isReady(Customer customer) {
    return world.link.up
        && shop.sharingAnAddressWith(customer).stream()
            .flatMap(each -> each.reports.stream())
            .noneMatch(each -> each.lost && each.state == State.OWED && !each.isErasure());
  }

  void erase(Customer customer) {
    apply(customer.add(ERASURE, null, Map.of()));
  }

  /** A stranger who got a misaddressed email requests erasure. */
  void eraseFormerAddress(Customer customer) {
    String address = formerAddressOf(customer).orElseThrow();
    apply(customer.add(ERASURE_OF_FORMER_ADDRESS, null, Map.of("address", address)));
  }

  boolean canEraseFormerRecipient(Customer customer) {
    return canErase(customer)
        && customer.usesTable
        && customer.rightAddress.isPresent()
        && !customer.has(ERASURE_OF_FORMER_ADDRESS)
        && customer.firstAddress.equals(customer.reports.getFirst().text("to"));
  }

  void eraseFormerRecipient(Customer customer) {
    apply(
        customer.add(
            ERASURE_OF_FORMER_ADDRESS,
            null,
            Map.of(
                "address",
                customer.firstAddress,
                "replacedBy",
                customer.rightAddress.orElseThrow())));
  }

  /** Limit: an address is a former one only once Kabar has applied its correction. */
  private Optional<String> formerAddressOf(Customer customer) {
    return customer
        .formerAddress()
        .filter(customer.addressesInKabar()::contains)
        .filter(former -> !entrances.isUnknown(customer) && !former.equals(addressOf(customer)));
  }

  /** The customer names the address at which they receive their email. */
  private String addressOf(Customer customer) {
    return customer
        .rightAddress
        .or(() -> entrances.addressOf(customer).filter(_ -> !customer.isExpired()))
        .or(() -> lastAddressOfExpiredOrder(customer))
        .or(() -> successorOfErasedRecipient(customer))
        .or(
            () ->
                customer.reports.reversed().stream()
                    .filter(each -> each.setsAddress() && (each.inKabar || each.isOpenRow()))
                    .map(Report::address)
                    .findFirst())
        .orElseGet(customer::address);
  }

  private Optional<String> lastAddressOfExpiredOrder(Customer customer) {
    return Stream.concat(
            customer.all(CORRECTION).reversed().stream()
                .filter(each -> each.inKabar)
                .map(Report::address),
            customer.addressesInKabar().stream())
        .filter(address -> customer.isExpired() && hasDigestInKabar(customer, address))
        .findFirst();
  }

  /** Limit: it reads Kabar's table, because a lost erasure may have blanked a correction's row. */
  private boolean hasDigestInKabar(Customer customer, String address) {
    return world
        .orders
        .jdbc()
        .sql(
            """
            select exists (select from orders, unnest(expired_emails) stored
                           where order_number = ? and starts_with(stored, encode(sha256(convert_to(?, 'UTF8')), 'hex')))
            """)
        .params(customer.number, customer.number + "\n" + address)
        .query(Boolean.class)
        .single();
  }

  /** A restore can lose the erasure, and recover the email from the row that it has readdressed. */
  private Optional<String> successorOfErasedRecipient(Customer customer) {
    return customer.all(ERASURE_OF_FORMER_ADDRESS).stream()
        .flatMap(
            each ->
                Optional.ofNullable(each.text("replacedBy"))
                    .filter(successor -> each.inKabar || isRecipientInKabar(successor))
                    .stream())
        .findAny();
  }

  /** Limit: it reads Kabar's table, because the search also finds the address of a lost resend. */
  private boolean isRecipientInKabar(String address) {
    return world
        .orders
        .jdbc()
        .sql("select exists (select from email_request where recipient = ?)")
        .param(address)
        .query(Boolean.class)
        .single();
  }

  void apply(Report erasure) {
    boolean formerOnly =
        !erasure.is(ERASURE) || Boolean.TRUE.equals(erasure.body.get("formerOnly"));
    String address = formerOnly ? erasure.text("address") : addressOf(erasure.customer);
    List<Report> covered = new ArrayList<>(List.of(erasure));
    for (Customer other : shop.sharingAnAddressWith(erasure.customer)) {
      if (other != erasure.customer) {
        erasureOf(other, address, formerOnly).ifPresent(covered::add);
      }
    }
    List<Report> missed =
        covered.stream().filter(each -> each.customer.isExpiredStandaloneEmail()).toList();
    covered.removeAll(missed);
    missed.forEach(each -> each.state = State.ABANDONED);
    List<Customer> unknown =
        covered.stream()
            .filter(each -> each.is(ERASURE) && entrances.isUnknown(each.customer))
            .map(each -> each.customer)
            .toList();
    List<Customer> unreported =
        unknown.stream()
            .filter(
                each -> each.reports.stream().noneMatch(it -> it.setsAddress() && it.isOpenRow()))
            .toList();
    if (!request(address, formerOnly)) {
      covered.forEach(each -> each.state = State.ABANDONED);
      return;
    }
    covered.forEach(each -> each.markRecorded(world.time.instant()));
    covered.forEach(each -> entrances.readErasedRows(each.customer));
    shop.sharingAnAddressWith(erasure.customer).stream()
        .filter(Customer::hasOnceExpired)
        .forEach(entrances::readErasedRows);
    missed.forEach(each -> noteMissed(each, address));
    for (Report each : covered) {
      if (each.is(ERASURE)) {
        dismissUnconnectedRows(each.customer, address);
        dismissDisputedRows(each.customer);
      } else if (!each.customer.isExpired()) { // which has no address to put into its rows
        noteReaddressedRows(each);
      }
    }
    unreported.forEach(this::dismissRowsOfUnreportedOrder);
    unknown.forEach(Customer::close);
    covered.forEach(guarantees.privacy::checkErasure);
    covered.stream().filter(each -> each.is(ERASURE)).forEach(this::checkNotRetried);
  }

  /** Limit: an expired standalone email keeps no digest, so an erasure cannot find it. */
  private void noteMissed(Report erasure, String address) {
    erasure.missed = true;
    if (erasure.is(ERASURE)) {
      guarantees.privacy.checkMissedErasure(erasure.customer, address);
    }
  }

  /**
   * Limit: a failed row stays if it names an address that its order never had, unless it is the
   * order's first row. The manual has an operator dismiss it.
   */
  private void dismissUnconnectedRows(Customer customer, String erased) {
    customer.reports.stream()
        .filter(each -> each.state == State.FAILED_ROW && each.carriesOrder())
        .filter(each -> customer.hasOrderInKabar() && !erased.equals(each.addressAsRead()))
        .filter(each -> !customer.addressesInKabar().contains(each.addressAsRead()))
        .filter(each -> customer.reports.stream().anyMatch(it -> it.row > 0 && it.row < each.row))
        .forEach(operator::dismiss);
  }

  /**
   * Limit: even the order's first row stays if it disputes the number, because it may be a second
   * customer's. The manual has an operator dismiss it.
   */
  private void dismissDisputedRows(Customer customer) {
    customer.reports.stream()
        .filter(each -> each.state == State.FAILED_ROW)
        .filter(each -> each.rejections.contains(RejectionCause.OTHER_ADDRESS))
        .filter(this::hasDisputeInKabar)
        .forEach(operator::dismiss);
  }

  /** Limit: it reads Kabar's tables, because the row may have failed for another of its causes. */
  private boolean hasDisputeInKabar(Report failed) {
    return world
        .orders
        .jdbc()
        .sql(
            """
            select exists (select from rejected_report r join rejected_row on report_id = r.id
                           where starts_with(row_key, ?) and disputed_address is not null)
            """)
        .param(failed.row + "@")
        .query(Boolean.class)
        .single();
  }

  /**
   * Limit: if no row reports the order, nothing connects its other rows to the address, except the
   * To header of a whole email. The manual has an operator dismiss them once they have failed.
   */
  private void dismissRowsOfUnreportedOrder(Customer customer) {
    List<Report> rows =
        customer.reports.stream()
            .filter(each -> each.isOpenRow() && each.body.containsKey("orderNumber"))
            .filter(each -> each.body.toString().contains(customer.marker())) // not in Base64
            .toList();
    if (rows.stream().anyMatch(each -> each.state == State.WAITING_ROW)) {
      entrances.expireRows();
    }
    rows.forEach(operator::dismiss);
  }

  /**
   * Limit: such a row has the order's current address. If a restore returns the order to the erased
   * one, Kabar rejects the row as it does any with an unknown address, and mails no stranger.
   */
  private void noteReaddressedRows(Report erasure) {
    String current = addressOf(erasure.customer);
    erasure.customer.reports.stream()
        .filter(each -> each.row > 0 && each.carriesOrder())
        .filter(each -> each.addressAsRead().equals(erasure.text("address")))
        .forEach(each -> each.readdressedTo = current);
  }

  /** Limit: a claimed email counts as refused until its attempt ends. */
  private void checkNotRetried(Report erasure) {
    for (JsonNode email : guarantees.views.list("refused=true")) {
      EmailName name = guarantees.ledger.nameOf(Views.idOf(email));
      Guarantee.ERASED_EMAIL_IS_NOT_RETRIED.require(
          !name.customer().equals(erasure.customer.number)
              || guarantees.ledger.claimed().contains(name),
          email::toString);
    }
  }

  /** Another order that has, or has had, the same address. */
  private Optional<Report> erasureOf(Customer other, String address, boolean formerOnly) {
    boolean hasHadIt =
        entrances.isUnknown(other)
            ? other.reports.stream()
                .anyMatch(each -> each.isOpenRow() && address.equals(each.address()))
            : other.addressesInKabar().contains(address) || address.equals(addressOf(other));
    // Limit: after an expiry, an erased former address has the same digest as any other.
    boolean foundAgain = !formerOnly && other.hasOnceExpired();
    // Limit: the digests do not show that this was the last of an expired order's addresses.
    boolean keptAsFormer =
        formerOnly
            && other.isExpired()
            && address.equals(addressOf(other))
            && !other.addressesInKabar().stream().allMatch(address::equals);
    if (!hasHadIt
        || other.hasInKabar(ERASURE)
        || (other.hasErasedInKabar(address) && !foundAgain)
        || keptAsFormer) {
      return Optional.empty();
    }
    boolean kept = formerOnly && other.has(CORRECTION) && !address.equals(addressOf(other));
    var request = Map.of("address", address, "formerOnly", formerOnly); // repeated after a restore
    return Optional.of(other.add(kept ? ERASURE_OF_FORMER_ADDRESS : ERASURE, null, request));
  }

  /** Kabar refuses to erase a former address of an order whose failed correction leaves it open. */
  private boolean request(String address, boolean formerOnly) {
    world.relay.publish();
    var reply =
        formerOnly
            ? world.orderService.post("/erasures", Map.of("address", address, "formerOnly", true))
            : requestAll(address);
    if (formerOnly
        && reply.isProblem("address-in-doubt")
        && shop.customers().stream()
            .anyMatch(each -> each.addresses().contains(address) && each.hasOpenCorrection())) {
      return false;
    }
    JsonNode erased = reply.requireSuccess();
    List<JsonNode> ids =
        Stream.of("orderIds", "emailIds")
            .flatMap(field -> erased.required(field).valueStream())
            .toList();
    world
        .notificationService
        .post(
            "/erasures",
            Map.of(
                "addresses", erased.required("addresses"),
                "orders", ids,
                "kept", erased.required("keptIds"),
                "events", erased.required("emailEventIds")))
        .requireSuccess();
    return true;
  }

  /** Sets {@code formerOnly} only after Kabar has rejected the request without it. */
  private SteppedService.Reply requestAll(String address) {
    JsonNode preview = preview(address);
    boolean corrected = shop.customers().stream().anyMatch(each -> wasCorrectedFrom(each, address));
    var reply = world.orderService.post("/erasures", Map.of("address", address));
    boolean rejected = reply.isProblem("former-address") || reply.isProblem("address-in-doubt");
    Guarantee.ERASURE_REQUIRES_CHOICE.require(
        preview.required("former").isEmpty() ? !rejected && !corrected : rejected,
        () -> "the erasure of " + address + " returned " + reply + " after the preview " + preview);
    if (!rejected) {
      return reply;
    }
    Guarantee.ERASURE_REQUIRES_CHOICE.require(
        preview(address).required("orders").equals(preview.required("orders")),
        () -> "the rejected erasure of " + address + " has erased an order of " + preview);
    return world.orderService.post("/erasures", Map.of("address", address, "formerOnly", false));
  }

  private JsonNode preview(String address) {
    return world
        .orderService
        .post("/erasures/preview", Map.of("address", address))
        .requireSuccess();
  }

  /** Limit: only the preview decides for an order that has rows, or after a loss or erasure. */
  private boolean wasCorrectedFrom(Customer customer, String address) {
    return !customer.usesTable
        && customer.hasOrderInKabar()
        && !customer.hasOnceExpired()
        && shop.reports().stream().noneMatch(it -> it.lost || (it.isErasure() && it.inKabar))
        && customer.addressesInKabar().contains(address)
        && entrances.addressOf(customer).filter(it -> !it.equals(address)).isPresent();
  }
}
