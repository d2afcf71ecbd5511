package id.kabar.notification.model;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ledger.LedgerCheckpoints;
import id.kabar.notification.ledger.LedgerState;
import id.kabar.notification.model.SimulatedProvider.Message;
import id.kabar.notification.model.SimulatedShop.Event;
import id.kabar.notification.model.SimulatedShop.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** What must hold in a run, with the exceptions that operators and the documented limits make. */
final class Guarantees {

  private static final Set<Action> LOSE_LEDGER =
      EnumSet.of(
          Action.FAIL_OVER,
          Action.RESTORE,
          Action.FAIL_OVER_BOTH,
          Action.RETURN_TO_ORIGINAL,
          Action.RESTART_ON_ORIGINAL);

  private static final Set<Action> CAUSE_DOUBT =
      EnumSet.of(Action.SEND_AND_LOSE_RESPONSE, Action.SEND_AND_CRASH, Action.LOSE_ORDERS);

  private static final String PENDING =
      """
      select event_id from inbox
      union select event_id from dead_letter where state in ('OPEN', 'DISCARDED') and event_id is not null
      union select event_id from processed_event where state = 'ERASED'
      """;

  private final World world;

  /** The ids of the orders that have met a fault, and may therefore have an unknown outcome. */
  private final Set<UUID> exposed = new HashSet<>();

  /** One entry for each repeat of an email that is permitted. */
  private final List<UUID> repeats = new ArrayList<>();

  private final List<UUID> lostByLedger = new ArrayList<>();
  private final List<Order> resends = new ArrayList<>();
  private final Set<Message> notArrived = new HashSet<>();
  private final Set<UUID> notCopied = new HashSet<>();
  private final Set<UUID> mayBeConfused = new HashSet<>();

  private int checked;

  Guarantees(World world) {
    this.world = world;
  }

  void permitForcedReplay() {
    repeats.addAll(
        ids("select event_id from dead_letter where state = 'OPEN' and event_id is not null"));
  }

  void permitResend(Order order) {
    resends.add(order);
  }

  void noteNotArrived(Message message) {
    notArrived.add(message);
  }

  /** Limit: a restore is not detected if the checkpoint was never copied to Kafka. */
  void noteCheckpointNotCopied(UUID email) {
    notCopied.add(email);
  }

  /** Limit: while an outcome is unknown, another installation's report counts as evidence. */
  void noteForeignReport(Event event) {
    if (exposed.contains(event.order().id)
        || ids("select event_id from processed_event where state = 'SENDING'")
            .contains(event.id())) {
      mayBeConfused.add(event.id());
    }
  }

  void checkAfter(Step step) {
    boolean fault =
        CAUSE_DOUBT.contains(step.action())
            || LOSE_LEDGER.contains(step.action())
            || world.service.beans().getBean(LedgerCheckpoints.class).state()
                == LedgerState.UNVERIFIED;
    world.shop.orders().stream()
        .filter(order -> fault || order.repeated || isTooOldToRecover(order))
        .forEach(order -> exposed.add(order.id));
    if (LOSE_LEDGER.contains(step.action())) {
      repeats.addAll(notCopied);
      world.provider.accepted().stream().map(Message::key).distinct().forEach(lostByLedger::add);
    }
    List<Message> accepted = world.provider.accepted();
    for (Message message : accepted.subList(checked, accepted.size())) {
      checkRecipient(message);
      checkNoDuplicate(message);
    }
    checked = accepted.size();
    checkLedger();
  }

  /** Limit: notification.reconciliation.max-age. */
  private boolean isTooOldToRecover(Order order) {
    return order.events.getFirst().at().plus(Duration.ofDays(3)).isBefore(world.time.instant());
  }

  private void checkRecipient(Message message) {
    Order order = world.shop.ownerOf(message.to());
    assertThat(order.erased).as("an email went to erased order %d", order.number).isFalse();
    assertThat(message.to())
        .as("the recipient of order %d", order.number)
        .isEqualTo(order.address());
  }

  private void checkNoDuplicate(Message message) {
    Order order = world.shop.ownerOf(message.to());
    List<Message> ofOrder = world.messagesOf(order);
    assertThat(ofOrder.stream().filter(each -> each.key().equals(message.key())).count())
        .as("times that one email of order %d was accepted", order.number)
        .isLessThanOrEqualTo(1 + permittedRepeats(order, message.key()));
    assertThat(
            ofOrder.stream()
                .filter(each -> !notArrived.contains(each))
                .map(Message::key)
                .distinct()
                .count())
        .as("emails of order %d that may have arrived", order.number)
        .isLessThanOrEqualTo(order.events.size() + Collections.frequency(resends, order));
  }

  /**
   * Limit: nothing shows that an email was sent if both databases and Kafka have lost its event.
   */
  private int permittedRepeats(Order order, UUID email) {
    boolean lostElsewhere = order.repeated && world.kafka.hasDropped(email);
    return Collections.frequency(repeats, email)
        + (lostElsewhere ? Collections.frequency(lostByLedger, email) : 0);
  }

  private void checkLedger() {
    Set<UUID> arrivedOrConfused = new HashSet<>(mayBeConfused);
    world.provider.accepted().forEach(message -> arrivedOrConfused.add(message.key()));
    assertThat(ids("select event_id from processed_event where state = 'SENT'"))
        .as("emails that the ledger shows as sent")
        .isSubsetOf(arrivedOrConfused);
    assertThat(ids("select event_id from processed_event where state in ('UNSENT', 'SENDING')"))
        .as("unsent emails, each of which must be waiting or a dead letter")
        .isSubsetOf(ids(PENDING));
    assertThat(ids("select order_id from dead_letter where cause = 'OUTCOME_UNKNOWN'"))
        .as("orders with an unknown outcome, each of which must have met a fault")
        .isSubsetOf(exposed);
  }

  boolean emailsAreWaiting() {
    return !ids("select event_id from inbox").isEmpty();
  }

  void checkAfterRecovery() throws Exception {
    assertThat(emailsAreWaiting()).as("emails are still waiting").isFalse();
    Set<UUID> accounted = new HashSet<>(ids(PENDING));
    accounted.addAll(mayBeConfused);
    world.provider.accepted().forEach(message -> accounted.add(message.key()));
    List<Event> events = world.shop.known().flatMap(order -> order.events.stream()).toList();
    assertThat(events)
        .filteredOn(event -> !accounted.contains(event.id()) && !isResent(event))
        .as("events without an email, a dead letter or an erasure")
        .isEmpty();

    JsonNode balance = world.service.get("/reconciliation").required("balance");
    assertThat(balance.required("expected").asInt()).as("%s", balance).isEqualTo(events.size());
    assertThat(balance.required("missing").asInt() + balance.required("waiting").asInt())
        .as("%s", balance)
        .isZero();

    String payloads =
        world
            .database
            .jdbc()
            .sql("select coalesce(string_agg(encode(payload, 'escape'), ''), '') from dead_letter")
            .query(String.class)
            .single();
    assertThat(world.shop.orders())
        .filteredOn(order -> order.erased && payloads.contains("order" + order.number + "-v"))
        .extracting(order -> order.number)
        .as("erased orders whose address is in a dead letter")
        .isEmpty();
  }

  private boolean isResent(Event event) {
    return ids("select original_id from resend where original_id is not null").contains(event.id());
  }

  private List<UUID> ids(String sql) {
    return world.database.jdbc().sql(sql).query(UUID.class).list();
  }
}
