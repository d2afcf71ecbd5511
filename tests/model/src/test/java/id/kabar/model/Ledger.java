package id.kabar.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toCollection;

import id.kabar.model.Guarantee.Violation;
import id.kabar.model.SimulatedProvider.Message;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Checks what notification-service has stored against what has happened.
 *
 * <p>Limit: it reads that service's tables, because no route shows the whole ledger, and the lists
 * are too slow to request after every step. {@link Views} checks the routes.
 */
final class Ledger {

  /** The causes of the dead letters that a delivery report opens. */
  static final List<String> BOUNCES = List.of("BOUNCED", "NOT_SENT_BY_PROVIDER");

  private static final String FINDINGS =
      """
      select event_id, 'SENT' as finding from processed_event where state = 'SENT'
      union all
      select event_id, 'STRANDED' from processed_event p
      where state in ('UNSENT', 'SENDING')
        and not exists (select from inbox where event_id = p.event_id)
        and not exists (select from dead_letter where event_id = p.event_id and state in ('OPEN', 'DISCARDED'))
      """;

  private static final String DEAD_LETTERS =
      """
      select event_id, case cause when 'OUTCOME_UNKNOWN' then cause else coalesce(reason, cause) end as code,
             reason, detail, last_failed_at,
             exists (select from resend own join resend later using (original_id)
                     where own.event_id = d.event_id and later.at > own.at) as has_later_resend
      from dead_letter d
      where state = 'OPEN'
      order by id
      """;

  private record DeadLetter(
      UUID eventId,
      String code,
      String reason,
      String detail,
      Instant lastFailedAt,
      boolean hasLaterResend) {}

  private final World world;
  private final Faults faults;
  private final Map<UUID, EmailName> names = new HashMap<>();
  private List<DeadLetter> open = List.of();
  private final Set<UUID> sent = new HashSet<>();

  Ledger(World world, Faults faults) {
    this.world = world;
    this.faults = faults;
  }

  void permitAsSent(UUID email) {
    sent.add(email);
  }

  void check() {
    world.provider.accepted().forEach(message -> sent.add(message.key()));
    world.provider.copies().forEach(message -> sent.add(message.key()));
    ids("select event_id from resend").forEach(this::nameOf); // while the table still has them
    for (Map<String, Object> row : world.notifications.jdbc().sql(FINDINGS).query().listOfRows()) {
      UUID id = (UUID) row.get("event_id");
      if (row.get("finding").equals("SENT")) {
        // Limit: a row does not show whether its email or which resend of it was sent.
        Guarantee.LEDGER_IS_TRUE.require(
            sent.contains(id)
                || (countsAsSent(id) && faults.of(nameOf(id)).contains(Faults.Fault.LEDGER_LOST)),
            () -> nameOf(id) + " was not sent");
      } else {
        Guarantee.LEDGER_IS_TRUE.require(
            false, () -> nameOf(id) + " is unsent, but neither waiting nor a dead letter");
      }
    }
    open = world.notifications.jdbc().sql(DEAD_LETTERS).query(DeadLetter.class).list();
    for (DeadLetter each : open) {
      EmailName email = nameOf(each.eventId());
      // Of two resends that a limit has refused, only the later one may return to the inbox.
      if (each.hasLaterResend()
          && each.code().equals("REJECTED")
          && faults.of(email).contains(Faults.Fault.LIMITED)) {
        continue;
      }
      Guarantee.NOTHING_WITHHELD_WITHOUT_FAULT.require(
          each.detail().contains("may be crashing") // Limit: it has no reason of its own
              ? faults.justifySettingAside(email)
              : faults.justify(email, each.code(), each.reason(), each.lastFailedAt()),
          () ->
              "%s has met %s, but is %s: %s"
                  .formatted(email, faults.of(email), each.code(), each.detail()));
    }
  }

  /** Also if a resend of it was sent. */
  boolean countsAsSent(UUID email) {
    return sent.contains(email)
        || (!isCopy(email) && sent.stream().anyMatch(each -> isResendOf(each, email)));
  }

  boolean isResendOf(UUID id, UUID email) {
    return isResend(id) && nameOf(id).equals(nameOf(email));
  }

  boolean isResend(UUID id) {
    return !world.relay.emails().containsKey(id) && !isCopy(id);
  }

  boolean isCopy(UUID id) {
    return originalOfCopy(id).isPresent();
  }

  private Optional<UUID> originalOfCopy(UUID id) {
    return world.relay.emails().keySet().stream()
        .filter(each -> UUID.nameUUIDFromBytes(("copy:" + each).getBytes(UTF_8)).equals(id))
        .findAny();
  }

  boolean hasOpenBounce(EmailName email) {
    return !bounces(email).isEmpty();
  }

  /** The ids of the email and its resends that have an open dead letter from a delivery report. */
  List<UUID> bounces(EmailName email) {
    return open.stream()
        .filter(each -> nameOf(each.eventId()).equals(email) && BOUNCES.contains(each.code()))
        .map(DeadLetter::eventId)
        .toList();
  }

  boolean hasBounceResolvedSince(UUID email, Instant time) {
    return !ids(
            """
            select event_id from dead_letter
            where event_id = ? and is_reported_failure(cause) and state = 'RESOLVED' and settled_at >= cast(? as timestamptz)
            """,
            email,
            time.toString())
        .isEmpty();
  }

  List<UUID> recordedAsSent() {
    return ids("select event_id from processed_event where state = 'SENT'");
  }

  /** The emails whose latest outcome order-service does not have yet. */
  Set<EmailName> unposted() {
    return namesOf("select event_id from finished_email");
  }

  /** Such an email can be discarded although it was sent. */
  boolean mayHaveBeenSent(UUID email) {
    return countsAsSent(email) && faults.mayHaveDelayed(nameOf(email));
  }

  boolean wasSentWithoutFault(EmailName email) {
    return world.relay.eventsOf(email).stream().anyMatch(world.provider::hasAccepted)
        && !faults.mayHaveDelayed(email);
  }

  boolean hasUnknownOutcome(UUID email) {
    return open.stream()
        .anyMatch(each -> each.eventId().equals(email) && each.code().equals("OUTCOME_UNKNOWN"));
  }

  /** Describes the open ones as of the latest check. */
  List<String> deadLetters() {
    return open.stream().map(each -> nameOf(each.eventId()) + " is " + each.code()).toList();
  }

  /** Takes the id of an event, a resend or a shop's copy. */
  EmailName nameOf(UUID id) {
    EmailName name = world.relay.emails().getOrDefault(id, names.get(id));
    if (name == null) {
      name = originalOfCopy(id).map(this::nameOf).orElseGet(() -> nameOfResend(id));
      names.put(id, name); // pruning and restores delete a resend
    }
    return name;
  }

  private EmailName nameOfResend(UUID id) {
    return ids("select original_id from resend where event_id = ?", id).stream()
        .findAny()
        .map(this::nameOf)
        .or(
            () ->
                world.provider.accepted().stream()
                    .filter(each -> each.key().equals(id))
                    .map(Message::email)
                    .findAny())
        .orElseThrow(() -> new Violation(Guarantee.NO_EMAIL_WITHOUT_COMMIT, "email " + id, null));
  }

  /** The emails that it has received. */
  List<UUID> received() {
    return ids("select event_id from inbox union select event_id from processed_event");
  }

  /** The emails that are sent, and have neither a waiting resend nor an open dead letter. */
  Set<EmailName> finished() {
    Set<EmailName> finished =
        namesOf("select event_id from processed_event where state = 'SENT' and copy_of is null");
    finished.removeAll(
        namesOf(
            "select event_id from inbox union select event_id from dead_letter where state = 'OPEN'"));
    return finished;
  }

  Set<EmailName> claimed() {
    return namesOf("select event_id from processed_event where state = 'SENDING'");
  }

  Set<EmailName> inDoubt() {
    return namesOf("select event_id from processed_event where unknown_since is not null");
  }

  private Set<EmailName> namesOf(String sql) {
    return ids(sql).stream().map(this::nameOf).collect(toCollection(HashSet::new));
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

  private List<UUID> ids(String sql, Object... parameters) {
    return world.notifications.jdbc().sql(sql).params(parameters).query(UUID.class).list();
  }
}
