package id.kabar.notification.recovery.redelivery;

import static id.kabar.notification.recovery.redelivery.RedeliveryPolicy.needsNewEmail;
import static id.kabar.notification.recovery.redelivery.RedeliveryPolicy.refusalOfReplay;
import static java.util.Objects.requireNonNull;

import id.kabar.notification.deadletter.AuditEntry;
import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.Refusal;
import id.kabar.notification.deadletter.SentDeadLetters;
import id.kabar.notification.deadletter.UnreadableDeadLetters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Replays dead letters at an operator's request, unless there is a reason not to. */
@Component
public class Replays {

  private static final Logger log = LoggerFactory.getLogger(Replays.class);

  /** Refused dead letters that are listed individually; the rest are only counted. */
  public static final int EXAMPLES = 100;

  private final ReplayQueue queue;
  private final ReplayJobs jobs;
  private final Replacements replacements;
  private final UnreadableDeadLetters unreadable;
  private final SentDeadLetters sent;
  private final AuditLog audit;

  Replays(
      ReplayQueue queue,
      ReplayJobs jobs,
      Replacements replacements,
      UnreadableDeadLetters unreadable,
      SentDeadLetters sent,
      AuditLog audit) {
    this.queue = queue;
    this.jobs = jobs;
    this.replacements = replacements;
    this.unreadable = unreadable;
    this.sent = sent;
    this.audit = audit;
  }

  /**
   * Replays one dead letter.
   *
   * @param forceReason why to override a refusal that yields to force; null not to
   * @return the reason if it was not replayed
   */
  public Optional<Refusal> replay(
      DeadLetter deadLetter, String operator, @Nullable String forceReason) {
    boolean force = forceReason != null;
    Refusal refusal = refusalOfReplay(deadLetter, force);
    if (refusal != null) {
      sent.resolve();
      return Optional.of(refusal);
    }
    if (needsNewEmail(deadLetter)) {
      return replacements.replay(deadLetter, operator, forceReason);
    }
    if (!isReadable(deadLetter)) {
      audit.record(new AuditEntry(operator, "REPLAY", deadLetter.id(), null, 1, forceReason, null));
      return Optional.empty();
    }
    return queue.replayOne(deadLetter, operator, forceReason)
        ? Optional.empty()
        : Optional.of(Refusal.BEING_REPLAYED);
  }

  /** Replays the dead letters that need a new email, one transaction each; returns the refused. */
  public List<ReplayJob.Refused> replayAsNewEmails(
      List<DeadLetter> found, ReplayRequest request, boolean force) {
    List<ReplayJob.Refused> refused = new ArrayList<>();
    for (DeadLetter deadLetter : found) {
      if (needsNewEmail(deadLetter) && refusalOfReplay(deadLetter, force) == null) {
        replacements
            .replay(deadLetter, request.by(), request.reason())
            .ifPresent(why -> refused.add(new ReplayJob.Refused(deadLetter.id(), why)));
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
    long job = jobs.create(ReplayKind.REPLAY, request, found.size(), refused.size(), examples);
    List<DeadLetter> replayed =
        found.stream()
            .filter(deadLetter -> !needsNewEmail(deadLetter))
            .filter(
                deadLetter -> refusalOfReplay(deadLetter, force) == null && isReadable(deadLetter))
            .toList();
    queue.clearUnknownOutcomes(replayed);
    List<Long> ids = replayed.stream().map(DeadLetter::id).toList();
    int queued = queue.replay(ids, request, ReplayKind.REPLAY, job, false);
    jobs.skip(job, ids.size() - queued);
    audit.record(
        new AuditEntry(
            request.by(),
            "REPLAY_FILTER",
            null,
            request.filter(),
            found.size(),
            request.reason(),
            job));
    log.info("Operator {} started replay job {} with {} dead letters", request.by(), job, queued);
    return job;
  }

  private boolean isReadable(DeadLetter deadLetter) {
    return deadLetter.eventId() != null || unreadable.identify(deadLetter.id());
  }

  public static List<ReplayJob.Refused> refused(List<DeadLetter> found, boolean force) {
    return found.stream()
        .filter(deadLetter -> refusalOfReplay(deadLetter, force) != null)
        .map(
            deadLetter ->
                new ReplayJob.Refused(deadLetter.id(), requireNonNull(deadLetter.refusal())))
        .toList();
  }
}
