package id.kabar.notification.deadletter;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.settings.NotificationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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

  private final DeadLetterQueries queries;
  private final ReplayQueue queue;
  private final Resender resender;
  private final DeadLetters deadLetters;
  private final AuditLog audit;
  private final EmailKinds kinds;
  private final NotificationSettings settings;
  private final Routes routes;

  Replays(
      DeadLetterQueries queries,
      ReplayQueue queue,
      Resender resender,
      DeadLetters deadLetters,
      AuditLog audit,
      EmailKinds kinds,
      NotificationSettings settings,
      Routes routes) {
    this.queries = queries;
    this.queue = queue;
    this.resender = resender;
    this.deadLetters = deadLetters;
    this.audit = audit;
    this.kinds = kinds;
    this.settings = settings;
    this.routes = routes;
  }

  /**
   * Replays one dead letter.
   *
   * @param forceReason why to override a refusal that yields to force; null not to
   * @return the reason if it was not replayed
   */
  @Transactional
  public Optional<Refusal> replay(
      DeadLetter deadLetter, String operator, @Nullable String forceReason) {
    boolean force = forceReason != null;
    Refusal refusal = deadLetter.refusal(force);
    if (refusal != null) {
      deadLetters.resolveSent();
      return Optional.of(refusal);
    }
    if (deadLetter.cause().isReported()) {
      return resender.replay(deadLetter, operator, forceReason)
          ? Optional.empty()
          : Optional.of(Refusal.RECIPIENT_UNKNOWN);
    }
    clearUnknownOutcomes(List.of(deadLetter));
    if (!isReadable(deadLetter)) {
      audit.record(new AuditEntry(operator, "REPLAY", deadLetter.id(), null, 1, forceReason, null));
      return Optional.empty();
    }
    var request = new ReplayRequest(operator, forceReason, "", 1);
    return queue.replay(List.of(deadLetter.id()), request, ReplayKind.REPLAY, null, force) == 1
        ? Optional.empty()
        : Optional.of(Refusal.BEING_REPLAYED);
  }

  /** Replays the dead letters that need a new email, one transaction each; returns the refused. */
  List<ReplayJob.Refused> replayAsNewEmails(
      List<DeadLetter> found, ReplayRequest request, boolean force) {
    List<ReplayJob.Refused> refused = new ArrayList<>();
    for (DeadLetter deadLetter : found) {
      if (deadLetter.cause().isReported()
          && deadLetter.refusal(force) == null
          && !resender.replay(deadLetter, request.by(), request.reason())) {
        refused.add(new ReplayJob.Refused(deadLetter.id(), Refusal.RECIPIENT_UNKNOWN));
      }
    }
    return refused;
  }

  /** Replays the other dead letters at the requested rate, and returns the job's id. */
  @Transactional
  public long replay(
      List<DeadLetter> found,
      List<ReplayJob.Refused> refused,
      ReplayRequest request,
      boolean force) {
    List<List<Object>> examples =
        refused.stream()
            .limit(EXAMPLES)
            .map(each -> List.<Object>of(each.id(), each.reason().name()))
            .toList();
    long job = queue.createJob(ReplayKind.REPLAY, request, found.size(), refused.size(), examples);
    List<DeadLetter> replayed =
        found.stream()
            .filter(deadLetter -> !deadLetter.cause().isReported())
            .filter(deadLetter -> deadLetter.refusal(force) == null && isReadable(deadLetter))
            .toList();
    clearUnknownOutcomes(replayed);
    List<Long> ids = replayed.stream().map(DeadLetter::id).toList();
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

  /** A replay that was forced for another reason leaves its outcome unknown. */
  private void clearUnknownOutcomes(List<DeadLetter> replayed) {
    queue.clearUnknownOutcome(
        replayed.stream()
            .filter(deadLetter -> deadLetter.refusal() == Refusal.OUTCOME_UNKNOWN)
            .map(DeadLetter::eventId)
            .toArray(UUID[]::new));
  }

  /** A record may have become readable, for example through a new kind of email. */
  private boolean isReadable(DeadLetter deadLetter) {
    if (deadLetter.eventId() != null) {
      return true;
    }
    DeadLetterContent content = queries.content(deadLetter.id());
    try {
      return queue.identify(deadLetter.id(), kinds.read(content.type(), content.payload()));
    } catch (UnreadableRecord e) {
      queue.markStillUnreadable(deadLetter.id(), e.reason());
      return false;
    }
  }

  static List<ReplayJob.Refused> refused(List<DeadLetter> found, boolean force) {
    return found.stream()
        .filter(deadLetter -> deadLetter.refusal(force) != null)
        .map(
            deadLetter ->
                new ReplayJob.Refused(deadLetter.id(), requireNonNull(deadLetter.refusal())))
        .toList();
  }

  /** Retries the dead letters of an outage once it is over, and supplies a probe until then. */
  @Scheduled(fixedDelayString = "${notification.redrive.poll-interval:2s}")
  @Transactional
  public void redrive() {
    SendingMode now = routes.effectiveMode();
    boolean probe = now == SendingMode.PROBING;
    List<Long> due =
        now == SendingMode.SUSPENDED
            ? List.of()
            : queries.dueForRedrive(probe ? 1 : settings.redrive().batch(), probe);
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
