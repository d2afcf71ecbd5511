package id.kabar.model;

import id.kabar.model.Guarantee.Violation;
import id.kabar.model.SimulatedProvider.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Checks what notification-service has stored against what has happened. */
final class Ledger {

  private static final String FINDINGS =
      """
      select event_id, 'SENT' as finding from processed_event where state = 'SENT'
      union all
      select event_id, 'UNKNOWN' from dead_letter where cause = 'OUTCOME_UNKNOWN'
      union all
      select event_id, 'STRANDED' from processed_event p
      where state in ('UNSENT', 'SENDING')
        and not exists (select from inbox where event_id = p.event_id)
        and not exists (select from dead_letter where event_id = p.event_id and state in ('OPEN', 'DISCARDED'))
      """;

  private final World world;
  private final Shop shop;
  private final Set<UUID> sent = new HashSet<>();

  Ledger(World world, Shop shop) {
    this.world = world;
    this.shop = shop;
  }

  void permitAsSent(UUID email) {
    sent.add(email);
  }

  void check() {
    world.provider.accepted().forEach(message -> sent.add(message.key()));
    for (Map<String, Object> row : world.notifications.jdbc().sql(FINDINGS).query().listOfRows()) {
      UUID id = (UUID) row.get("event_id");
      switch ((String) row.get("finding")) {
        case "SENT" ->
            Guarantee.LEDGER_IS_TRUE.require(sent.contains(id), () -> nameOf(id) + " was not sent");
        case "UNKNOWN" ->
            Guarantee.NO_DOUBT_WITHOUT_FAULT.require(
                shop.reportOf(nameOf(id)).customer.inDoubt,
                () -> nameOf(id) + " has an unknown outcome");
        default ->
            Guarantee.LEDGER_IS_TRUE.require(
                false, () -> nameOf(id) + " is unsent, but neither waiting nor a dead letter");
      }
    }
  }

  /** Takes the id of an event or of a resend. */
  EmailName nameOf(UUID id) {
    EmailName name = world.relay.emails().get(id);
    return name != null
        ? name
        : ids("select original_id from resend where event_id = ?", id).stream()
            .findAny()
            .map(this::nameOf)
            .or(
                () ->
                    world.provider.accepted().stream()
                        .filter(each -> each.key().equals(id))
                        .map(Message::email)
                        .findAny())
            .orElseThrow(
                () -> new Violation(Guarantee.NO_EMAIL_WITHOUT_COMMIT, "email " + id, null));
  }

  /** Limit: it is no record of an event that a later one names it as its predecessor. */
  boolean hasRecordOf(UUID event) {
    return Stream.of(
            "processed_event",
            "dead_letter",
            "expected_event",
            "unrecorded_event",
            "reported_email")
        .anyMatch(table -> ids("select event_id from " + table).contains(event));
  }

  List<UUID> waiting() {
    return ids("select event_id from inbox order by event_id");
  }

  boolean isSending(UUID id) {
    return ids("select event_id from processed_event where state = 'SENDING'").contains(id);
  }

  private List<UUID> ids(String sql, Object... parameters) {
    return world.notifications.jdbc().sql(sql).params(parameters).query(UUID.class).list();
  }
}
