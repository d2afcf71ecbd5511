package id.kabar.model;

import static id.kabar.model.Faults.Fault.ADDRESS_IN_DOUBT;
import static id.kabar.model.Faults.Fault.CALL_INTERRUPTED;
import static id.kabar.model.Faults.Fault.DATABASE_RESTARTED;
import static id.kabar.model.Faults.Fault.DATA_EXPIRED;
import static id.kabar.model.Faults.Fault.EVENT_LOST;
import static id.kabar.model.Faults.Fault.LEDGER_LOST;
import static id.kabar.model.Faults.Fault.NOT_ARRIVED;
import static id.kabar.model.Faults.Fault.REJECTED;
import static id.kabar.model.Faults.Fault.REPORT_LOST;
import static id.kabar.model.Faults.Fault.ROW_RECOVERED;
import static id.kabar.model.Faults.Fault.TEMPLATES_MISSING;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The faults that each email has met. Only its own faults justify that Kabar withholds it. */
final class Faults {

  enum Fault {
    /** The response was lost, or the instance was killed while it had claimed the email. */
    CALL_INTERRUPTED,
    /** The email itself has killed an instance. */
    KILLED_SENDER,
    /** By the provider. */
    REJECTED,
    /** The mail server refused it in the same words as the emails of two other recipients. */
    LIMITED,
    /** According to a delivery report. */
    NOT_ARRIVED,
    TEMPLATES_MISSING,
    ADDRESS_IN_DOUBT,
    /** Its data has expired, or a restore has lost it and returned its order to the expiry. */
    DATA_EXPIRED,
    /** Neither the outbox, Kafka's unread records nor the ledger had its event after a loss. */
    EVENT_LOST,
    /** Its event existed before the ledger was verified on a new server. */
    DATABASE_RESTARTED,
    /** It may have been sent in the period that a restore of {@code notifications} lost. */
    LEDGER_LOST,
    /** In a restore of {@code orders}. */
    REPORT_LOST,
    /** The same, and the shop's table still had it. */
    ROW_RECOVERED
  }

  /** Kabar stops an hour before the provider's keys expire. */
  private static final Duration KEY_VALIDITY = Duration.ofHours(23);

  private record Period(Instant first, Instant last) {}

  private final World world;
  private final Shop shop;
  private final Map<EmailName, Map<Fault, Period>> faults = new HashMap<>();
  private final Map<EmailName, Integer> crashes = new HashMap<>();

  Faults(World world, Shop shop) {
    this.world = world;
    this.shop = shop;
  }

  void note(EmailName email, Fault fault) {
    Instant now = world.time.instant();
    faults
        .computeIfAbsent(email, _ -> new EnumMap<>(Fault.class))
        .merge(fault, new Period(now, now), (earlier, _) -> new Period(earlier.first(), now));
  }

  void note(Report report, Fault fault) {
    report.possibleEmails().forEach(email -> note(email, fault));
  }

  /** An instance was killed while it had claimed the email, which was not the cause. */
  void noteCrash(EmailName email) {
    crashes.merge(email, 1, Integer::sum);
  }

  /** Limit: Kabar cannot tell five unrelated crashes from an email that causes them. */
  boolean justifySettingAside(EmailName email) {
    return of(email).contains(Fault.KILLED_SENDER) || crashes.getOrDefault(email, 0) >= 5;
  }

  /** Runs a step, and notes the faults that hold before or after it. */
  void during(Runnable step) {
    List<Map.Entry<Report, Fault>> before = lasting();
    step.run();
    Stream.concat(before.stream(), lasting().stream())
        .forEach(each -> note(each.getKey(), each.getValue()));
    world.provider.takeFaults().forEach(this::note);
  }

  private List<Map.Entry<Report, Fault>> lasting() {
    List<Map.Entry<Report, Fault>> lasting = new ArrayList<>();
    for (Report report : shop.reports()) {
      if (Brands.lacksTemplates(report)) {
        lasting.add(Map.entry(report, TEMPLATES_MISSING));
      }
      if (!report.hasOwnRecipient() && report.customer.isAddressInDoubt()) {
        lasting.add(Map.entry(report, ADDRESS_IN_DOUBT));
      }
      if (report.hasExpiredData() || (report.lost && report.customer.isExpired())) {
        lasting.add(Map.entry(report, DATA_EXPIRED));
      }
    }
    return lasting;
  }

  Set<Fault> of(EmailName email) {
    return faults.getOrDefault(email, Map.of()).keySet();
  }

  /** Whether Kabar may have kept the email back, or received it late. */
  boolean mayHaveDelayed(EmailName email) {
    return of(email).stream().anyMatch(fault -> fault != DATABASE_RESTARTED);
  }

  /**
   * Whether a fault justifies a dead letter.
   *
   * @param code OUTCOME_UNKNOWN, or else its reason, or else its cause
   */
  boolean justify(EmailName email, String code, String reason, Instant failedAt) {
    Set<Fault> met = of(email);
    return switch (code) {
      case "OUTCOME_UNKNOWN" ->
          mayHaveLostItsRecord(email)
              || (met.contains(CALL_INTERRUPTED)
                  && (!canRepeatCall(email)
                      || ("REQUEST_LOST".equals(reason) && awaitsLostReport(email))));
      case "REJECTED" -> met.contains(REJECTED) || wasLimitedFor26Hours(email);
      case "BOUNCED", "NOT_SENT_BY_PROVIDER" -> met.contains(NOT_ARRIVED);
      case "TEMPLATES_MISSING" -> lastedUntil(email, TEMPLATES_MISSING, failedAt);
      case "ADDRESS_IN_DOUBT" -> lastedUntil(email, ADDRESS_IN_DOUBT, failedAt);
      case "REQUEST_LOST" -> met.contains(REPORT_LOST);
      case "UNEXPECTED" -> hasLostItsFiles(email);
      // Limit: a lost event has no content to replay until its lost report is repeated.
      case "POISON" ->
          hasLostItsFiles(email)
              || met.containsAll(Set.of(EVENT_LOST, REPORT_LOST))
              || lastedUntil(email, DATA_EXPIRED, failedAt);
      default -> false;
    };
  }

  /** Whether Kabar cannot know if the provider has accepted the email. */
  boolean obscure(EmailName email) {
    return mayHaveLostItsRecord(email) || of(email).contains(CALL_INTERRUPTED);
  }

  private boolean mayHaveLostItsRecord(EmailName email) {
    Set<Fault> met = of(email);
    // Limit: a report that is repeated under another event id is never sent automatically.
    boolean underAnotherId = met.contains(REPORT_LOST) && world.relay.eventsOf(email).size() > 1;
    // Limit: a lost event is sent automatically only within notification.reconciliation.max-age.
    boolean unrecoverable =
        met.contains(EVENT_LOST)
            && (met.contains(DATABASE_RESTARTED)
                || met.contains(REPORT_LOST)
                || isOlderThan(email, Retention.MISSING_EVENT));
    return met.contains(LEDGER_LOST)
        || met.contains(ROW_RECOVERED)
        || underAnotherId
        || unrecoverable;
  }

  private boolean wasLimitedFor26Hours(EmailName email) {
    Period limited = faults.getOrDefault(email, Map.of()).get(Fault.LIMITED);
    return limited != null && Duration.between(limited.first(), limited.last()).toHours() >= 26;
  }

  private boolean canRepeatCall(EmailName email) {
    Instant interrupted = faults.get(email).get(CALL_INTERRUPTED).first();
    // An email that is withheld keeps the unknown outcome of its interrupted call.
    return world.provider.supportsIdempotencyKeys()
        && !lastedUntil(email, ADDRESS_IN_DOUBT, interrupted)
        && !lastedUntil(email, TEMPLATES_MISSING, interrupted)
        && !hasLostItsFiles(email)
        && interrupted.plus(KEY_VALIDITY).isAfter(world.time.instant());
  }

  /** Limit: Kabar cannot repeat a call whose content is lost until the repeated report arrives. */
  private boolean awaitsLostReport(EmailName email) {
    return of(email).contains(REPORT_LOST)
        && (!shop.reportOf(email).inKabar
            || world.relay.eventsOf(email).stream().anyMatch(this::mayBeUnread));
  }

  private boolean mayBeUnread(UUID event) {
    return world.relay.unpublished().contains(event)
        || world.kafka.unread().contains(event)
        || world.kafka.hasDropped(event);
  }

  /** Limit: an email cannot be sent after orders.attachments.retention. */
  boolean hasLostItsFiles(EmailName email) {
    return Stream.of("attachments", "message").anyMatch(shop.reportOf(email).body::containsKey)
        && isOlderThan(email, Retention.FILES);
  }

  private boolean lastedUntil(EmailName email, Fault fault, Instant time) {
    return of(email).contains(fault) && !faults.get(email).get(fault).last().isBefore(time);
  }

  private boolean isOlderThan(EmailName email, Duration age) {
    return world.relay.firstEventAt(email).isBefore(world.time.instant().minus(age));
  }
}
