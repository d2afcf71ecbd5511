package id.kabar.notification.deadletter;

import id.kabar.notification.deadletter.Letters.Audit;
import id.kabar.notification.deadletter.ReplayJob.Refused;
import id.kabar.notification.deadletter.ReplayJob.Request;
import id.kabar.notification.delivery.Gate;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.event.OrderPaid.UnreadableRecord;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.settings.NotificationSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Sends dead letters again: one or many, because somebody asks or because the provider is back. */
@Component
class Replays {

  private static final Logger log = LoggerFactory.getLogger(Replays.class);

  /** Of what is refused, as many are told one by one; the rest is counted. */
  static final int EXAMPLES = 100;

  private final JdbcClient jdbc;
  private final Letters letters;
  private final NotificationSettings.Redrive settings;
  private final Gate gate;
  private final MeterRegistry meters;

  Replays(
      JdbcClient jdbc,
      Letters letters,
      NotificationSettings settings,
      Gate gate,
      MeterRegistry meters) {
    this.jdbc = jdbc;
    this.letters = letters;
    this.settings = settings.redrive();
    this.gate = gate;
    this.meters = meters;
    for (Round round : Round.values()) {
      count(round, 0);
    }
  }

  /** Why letters are sent again, which says what counts for them. */
  private enum Round {
    REPLAY,
    REDRIVE,
    /** To test the provider: the letter shall not suffer from it. */
    PROBE
  }

  /**
   * Sends one letter again.
   *
   * @param forceReason why to overrule a cap or the provider's memory; null not to
   * @return why not, or nothing if it is on its way
   */
  @Transactional
  public Optional<Refusal> replay(Letter letter, String operator, @Nullable String forceReason) {
    Refusal refusal = letter.refusal();
    boolean force = forceReason != null && (refusal == null || refusal.yieldsToForce());
    if (refusal != null && !force) {
      letters.resolveSent();
      return Optional.of(refusal);
    }
    if (refusal == Refusal.OUTCOME_UNKNOWN) { // forced for another reason, it is still unknown
      jdbc.sql(ReplaySql.FORGET_UNKNOWN_ATTEMPT).param("event", letter.eventId()).update();
    }
    if (!isReadable(letter)) {
      letters.audit(new Audit(operator, "REPLAY", letter.id(), null, 1, forceReason, null));
      return Optional.empty();
    }
    Request request = new Request(operator, forceReason, "", 1);
    hold(List.of(letter.id()));
    return sendAgain(List.of(letter.id()), request, "REPLAY", null, Round.REPLAY, force) == 1
        ? Optional.empty()
        : Optional.of(Refusal.BEING_REPLAYED);
  }

  /** What nobody could read may be readable by now; else this was another attempt in vain. */
  private boolean isReadable(Letter letter) {
    if (letter.eventId() != null) {
      return true;
    }
    LetterContent content = letters.content(letter.id());
    String type = StoredHeaders.text(StoredHeaders.read(content.headers()), "ce_type");
    try {
      OrderPaid paid = OrderPaid.read(type, content.payload());
      return jdbc.sql(ReplaySql.IDENTIFY)
              .param("id", letter.id())
              .param("event", paid.eventId())
              .param("order", paid.orderId())
              .update()
          == 1;
    } catch (UnreadableRecord e) {
      jdbc.sql(ReplaySql.STILL_UNREADABLE)
          .param("id", letter.id())
          .param("detail", e.reason())
          .update();
      return false;
    }
  }

  /** Sends letters again, so many a second; returns the replay's id. */
  @Transactional
  public long replay(List<Letter> found, Request request) {
    long job = create("OPERATOR", request, found.size(), refused(found));
    List<Long> ids =
        found.stream()
            .filter(letter -> letter.refusal() == null && isReadable(letter))
            .map(Letter::id)
            .toList();
    hold(ids);
    String act = "REPLAY_FILTER";
    sendAgain(ids, request, act, job, Round.REPLAY, false);
    letters.audit(
        new Audit(request.by(), act, null, request.filter(), found.size(), request.reason(), job));
    log.info("{} replays {} dead letters, as replay {}", request.by(), ids.size(), job);
    return job;
  }

  static List<Refused> refused(List<Letter> found) {
    return found.stream()
        .filter(letter -> letter.refusal() != null)
        .map(letter -> new Refused(letter.id(), letter.refusal()))
        .toList();
  }

  private long create(String kind, Request request, int count, List<Refused> refused) {
    Object[][] examples =
        refused.stream()
            .limit(EXAMPLES)
            .map(each -> new Object[] {each.id(), each.reason().name()})
            .toArray(Object[][]::new);
    return jdbc.sql(ReplaySql.CREATE)
        .param("kind", kind)
        .param("operator", request.by())
        .param("reason", request.reason())
        .param("filter", request.filter())
        .param("perSecond", request.perSecond())
        .param("letters", count)
        .param("refused", refused.size())
        .param("refusals", JsonMapper.shared().writeValueAsString(examples))
        .param("length", every(request).multipliedBy(count).toString())
        .query(Long.class)
        .single();
  }

  private void hold(List<Long> ids) {
    jdbc.sql(ReplaySql.HOLD).param("ids", ids.toArray(Long[]::new)).query(Long.class).list();
  }

  private int sendAgain(
      List<Long> ids, Request request, String act, @Nullable Long job, Round round, boolean force) {
    int sent =
        jdbc.sql(ReplaySql.SEND_AGAIN)
            .param("ids", ids.toArray(Long[]::new))
            .param("operator", request.by())
            .param("reason", request.reason())
            .param("filter", request.filter().isEmpty() ? null : request.filter())
            .param("action", act)
            .param("job", job)
            .param("waitsIn", round == Round.REPLAY ? job : null)
            .param("every", every(request).toString())
            .param("replays", round == Round.REPLAY ? 1 : 0)
            .param("redrives", round == Round.REDRIVE ? 1 : 0)
            .param("force", force)
            .query(Long.class)
            .list()
            .size();
    count(round, sent);
    return sent;
  }

  private void count(Round round, int letters) {
    meters
        .counter("notification.replayed", "round", round.name().toLowerCase(Locale.ROOT))
        .increment(letters);
  }

  private static Duration every(Request request) {
    return Duration.ofSeconds(1).dividedBy(request.perSecond());
  }

  /**
   * Sends again what an outage has left, once the provider is back; one letter to find that out.
   */
  @Scheduled(fixedDelayString = "${notification.redrive.look-every:2s}")
  @Transactional
  public void redrive() {
    Gate.Position now = gate.status().position();
    boolean test = now == Gate.Position.PROBE;
    List<Long> stranded = now == Gate.Position.SHUT ? List.of() : letters.stranded(settings, test);
    if (!stranded.isEmpty()) {
      String filter = "left by an outage of the provider";
      Request request = new Request("notification-service", null, filter, settings.rate());
      long job = create("REDRIVE", request, stranded.size(), List.of());
      sendAgain(stranded, request, "REDRIVE", job, test ? Round.PROBE : Round.REDRIVE, false);
      log.info("Sending {} dead letters again that an outage has left", stranded.size());
    }
  }

  /** Ends a replay; what it has not come to stays where it is. False if it had ended. */
  boolean cancel(long job, String operator, @Nullable String reason) {
    return jdbc.sql(ReplaySql.CANCEL)
            .param("job", job)
            .param("operator", operator)
            .param("reason", reason)
            .update()
        == 1;
  }

  Optional<ReplayJob> find(long job) {
    return jdbc.sql(ReplaySql.FIND)
        .param("job", job)
        .query((row, n) -> ReplayJob.of(row, gate.places() == 0))
        .optional();
  }

  /** Returns the newest first. */
  List<ReplayJob> list(@Nullable Long before, int limit) {
    return jdbc.sql(ReplaySql.LIST)
        .param("before", before)
        .param("limit", limit)
        .query((row, n) -> ReplayJob.of(row, gate.places() == 0))
        .list();
  }
}
