package id.kabar.notification.deadletter;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.delivery.Routes;
import id.kabar.notification.delivery.SendingMode;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.AuditEntry;
import id.kabar.notification.store.AuditLog;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.DeadLetters;
import id.kabar.notification.store.ReplayKind;
import id.kabar.notification.store.ReplayQueue;
import id.kabar.notification.store.ReplayRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Decides which dead letters are replayed: at an operator's request, or after an outage. */
@Component
class Replays {

  private static final Logger log = LoggerFactory.getLogger(Replays.class);

  /** Refused dead letters that are listed individually; the rest are only counted. */
  static final int EXAMPLES = 100;

  private final DeadLetterQueries letters;
  private final ReplayQueue queue;
  private final Resender resender;
  private final DeadLetters store;
  private final AuditLog audit;
  private final EmailKinds kinds;
  private final NotificationSettings settings;
  private final Routes routes;

  Replays(
      DeadLetterQueries letters,
      ReplayQueue queue,
      Resender resender,
      DeadLetters store,
      AuditLog audit,
      EmailKinds kinds,
      NotificationSettings settings,
      Routes routes) {
    this.letters = letters;
    this.queue = queue;
    this.resender = resender;
    this.store = store;
    this.audit = audit;
    this.kinds = kinds;
    this.settings = settings;
    this.routes = routes;
  }

  /**
   * Replays one dead letter.
   *
   * @param forceReason why to override the replay limit or an unknown outcome; null not to
   * @return the reason if it was not replayed
   */
  @Transactional
  public Optional<Refusal> replay(
      DeadLetter letter, String operator, @Nullable String forceReason) {
    Refusal refusal = letter.refusal();
    boolean force = forceReason != null && (refusal == null || refusal.yieldsToForce());
    if (refusal != null && !force) {
      store.resolveSent();
      return Optional.of(refusal);
    }
    if (letter.cause() == Cause.NOT_SENT_BY_PROVIDER) {
      return resender.replay(letter, operator, forceReason)
          ? Optional.empty()
          : Optional.of(Refusal.RECIPIENT_UNKNOWN);
    }
    if (refusal == Refusal.OUTCOME_UNKNOWN) { // forced for another reason, it stays unknown
      queue.clearUnknownOutcome(Objects.requireNonNull(letter.eventId()));
    }
    if (!isReadable(letter)) {
      audit.record(new AuditEntry(operator, "REPLAY", letter.id(), null, 1, forceReason, null));
      return Optional.empty();
    }
    var request = new ReplayRequest(operator, forceReason, "", 1);
    return queue.replay(List.of(letter.id()), request, ReplayKind.REPLAY, null, force) == 1
        ? Optional.empty()
        : Optional.of(Refusal.BEING_REPLAYED);
  }

  /** Replays the dead letters that need a new email, one transaction each; returns the refused. */
  List<ReplayJob.Refused> replayAsNewEmails(List<DeadLetter> found, ReplayRequest request) {
    List<ReplayJob.Refused> refused = new ArrayList<>();
    for (DeadLetter letter : found) {
      if (letter.cause() == Cause.NOT_SENT_BY_PROVIDER
          && letter.refusal() == null
          && !resender.replay(letter, request.by(), request.reason())) {
        refused.add(new ReplayJob.Refused(letter.id(), Refusal.RECIPIENT_UNKNOWN));
      }
    }
    return refused;
  }

  /** Replays the other dead letters at the requested rate, and returns the job's id. */
  @Transactional
  public long replay(
      List<DeadLetter> found, List<ReplayJob.Refused> refused, ReplayRequest request) {
    List<List<Object>> examples =
        refused.stream()
            .limit(EXAMPLES)
            .map(each -> List.<Object>of(each.id(), each.reason().name()))
            .toList();
    long job = queue.createJob(ReplayKind.REPLAY, request, found.size(), refused.size(), examples);
    List<Long> ids =
        found.stream()
            .filter(letter -> letter.cause() != Cause.NOT_SENT_BY_PROVIDER)
            .filter(letter -> letter.refusal() == null && isReadable(letter))
            .map(DeadLetter::id)
            .toList();
    queue.replay(ids, request, ReplayKind.REPLAY, job, false);
    audit.record(
        new AuditEntry(
            request.by(),
            "REPLAY_FILTER",
            null,
            request.filter(),
            found.size(),
            request.reason(),
            job));
    log.info(
        "Operator {} started replay job {} with {} dead letters", request.by(), job, ids.size());
    return job;
  }

  /** A record may have become readable, for example through a new kind of email. */
  private boolean isReadable(DeadLetter letter) {
    if (letter.eventId() != null) {
      return true;
    }
    DeadLetterContent content = letters.content(letter.id());
    try {
      return queue.identify(letter.id(), kinds.read(content.type(), content.payload()));
    } catch (UnreadableRecord e) {
      queue.markStillUnreadable(letter.id(), e.reason());
      return false;
    }
  }

  static List<ReplayJob.Refused> refused(List<DeadLetter> found) {
    return found.stream()
        .filter(letter -> letter.refusal() != null)
        .map(letter -> new ReplayJob.Refused(letter.id(), letter.refusal()))
        .toList();
  }

  /** Retries the dead letters of an outage once it is over, and supplies a probe until then. */
  @Scheduled(fixedDelayString = "${notification.redrive.look-every:2s}")
  @Transactional
  public void redrive() {
    SendingMode now = routes.effectiveMode();
    boolean probe = now == SendingMode.PROBING;
    List<Long> due =
        now == SendingMode.SUSPENDED
            ? List.of()
            : letters.dueForRedrive(probe ? 1 : settings.redrive().batch(), probe);
    if (!due.isEmpty()) {
      var request =
          new ReplayRequest(
              "notification-service",
              null,
              "automatic retry after a provider outage",
              settings.redrive().rate());
      ReplayKind kind = probe ? ReplayKind.PROBE : ReplayKind.REDRIVE;
      queue.replay(
          due, request, kind, queue.createJob(kind, request, due.size(), 0, List.of()), false);
      log.info("Retrying {} dead letters after a provider outage", due.size());
    }
  }
}
