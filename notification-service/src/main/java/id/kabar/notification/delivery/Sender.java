package id.kabar.notification.delivery;

import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Batch;
import id.kabar.notification.store.ClaimRequest;
import id.kabar.notification.store.ClaimedEmail;
import id.kabar.notification.store.Claims;
import id.kabar.notification.store.Enqueued;
import id.kabar.notification.store.Erased;
import id.kabar.notification.store.Expiry;
import id.kabar.notification.store.Failed;
import id.kabar.notification.store.Inbox;
import id.kabar.notification.store.Result;
import id.kabar.notification.store.Results;
import id.kabar.notification.store.Retry;
import id.kabar.notification.store.Sent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Works the inbox off: one thread claims emails and notes results, many of each at a time, and
 * every email is sent on a virtual thread of its own. While the gate is shut nothing is claimed.
 */
@Component
public class Sender implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(Sender.class);

  /** Results wait so long for others that are written down with them. */
  private static final Duration GATHER = Duration.ofMillis(50);

  /** For emails that have become due, and for news of the gate. */
  private static final Duration LOOK_EVERY = Duration.ofMillis(500);

  /**
   * An email that takes longer, with its repeated calls, is left to whoever takes its claim over.
   */
  private static final Duration LONGEST_STOP = Duration.ofSeconds(8);

  /** For the result of a call that ended at its deadline. */
  private static final Duration TO_WRITE = Duration.ofSeconds(1);

  private static final Duration AFTER_A_FAILURE = Duration.ofSeconds(1);

  private final Inbox inbox;
  private final Claims claims;
  private final Results results;
  private final Expiry expiry;
  private final Duration lifetime;
  private final Delivery delivery;
  private final Gate gate;
  private final TransactionTemplate transaction;
  private final EmailSettings email;
  private final int inFlight;
  private final Duration longestStop;

  /** Emails that were claimed, and whose results are not written down. */
  private final AtomicInteger claimed = new AtomicInteger();

  private final Semaphore calls;
  private final LinkedBlockingQueue<Result> ended = new LinkedBlockingQueue<>();
  private final List<Result> unwritten = new ArrayList<>();
  private final Semaphore news = new Semaphore(0);
  private @Nullable Thread worker;
  private long looked = System.nanoTime() - LOOK_EVERY.toNanos();

  /** Whether emails may be due that nobody has claimed. */
  private volatile boolean othersWait;

  private volatile boolean running;

  Sender(
      Inbox inbox,
      Claims claims,
      Results results,
      Expiry expiry,
      Delivery delivery,
      Gate gate,
      TransactionTemplate transaction,
      NotificationSettings settings,
      EmailSettings email) {
    this.inbox = inbox;
    this.claims = claims;
    this.results = results;
    this.expiry = expiry;
    this.lifetime = settings.ledger().claimLifetime();
    this.delivery = delivery;
    this.gate = gate;
    this.transaction = transaction;
    this.email = email;
    this.inFlight = settings.inFlight();
    Duration call = email.deadline().plus(TO_WRITE);
    this.longestStop = call.compareTo(LONGEST_STOP) > 0 ? call : LONGEST_STOP;
    this.calls = new Semaphore(inFlight);
  }

  /** Adds events to the inbox, and sends at once those for which there is room. */
  public void take(Batch batch) {
    // what waits already goes first, and with a rate limit all wait for their turn
    int places = othersWait || gate.isRateLimited() ? 0 : reserve(batch.emails().size());
    Enqueued added = new Enqueued(0, List.of());
    try {
      added = inbox.enqueue(batch, request(places));
    } finally {
      claimed.addAndGet(-places);
    }
    start(added.claimed(), Duration.ZERO);
    if (added.added() > added.claimed().size()) {
      othersWait = true;
      news.release();
    }
  }

  private ClaimRequest request(int limit) {
    return new ClaimRequest(limit, lifetime, email.provider());
  }

  private List<ClaimedEmail> claimDue(int limit, boolean probe) {
    return probe ? claims.claimProbe(request(limit)) : claims.claim(request(limit));
  }

  private void work() {
    while (running || claimed.get() > 0) {
      try {
        writeResults();
        if (System.nanoTime() - looked > LOOK_EVERY.toNanos()) {
          looked = System.nanoTime();
          gate.look();
          othersWait = true;
        }
        boolean sending = running && othersWait && claim();
        if (!sending && ended.isEmpty()) {
          news.tryAcquire(LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
          news.drainPermits();
        }
      } catch (DataAccessException | TransactionException e) {
        log.warn("Emails wait for the database: {}", e.getClass().getSimpleName());
        rest(AFTER_A_FAILURE);
      } catch (RuntimeException e) {
        log.error("Emails wait after an unexpected failure", e);
        rest(AFTER_A_FAILURE);
      } catch (InterruptedException e) {
        throw new IllegalStateException("nobody interrupts the inbox", e);
      }
    }
  }

  private static void rest(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts the inbox", e);
    }
  }

  /** What is not written down, as the database is away, stays claimed. */
  private void writeResults() {
    if (ended.isEmpty() && unwritten.isEmpty()) {
      return;
    }
    if (ended.size() < inFlight) {
      rest(GATHER);
    }
    ended.drainTo(unwritten);
    write(Sent.class, results::markSent);
    write(Erased.class, results::markErased);
    write(Retry.class, results::retryLater);
    write(Failed.class, results::deadLetter);
  }

  private <T extends Result> void write(Class<T> kind, Consumer<List<T>> statement) {
    List<T> these = unwritten.stream().filter(kind::isInstance).map(kind::cast).toList();
    if (!these.isEmpty()) {
      statement.accept(these);
      unwritten.removeIf(kind::isInstance);
      claimed.addAndGet(-these.size());
    }
  }

  /** Returns whether there was anything to send. */
  private boolean claim() {
    return switch (gate.status().position()) {
      case OPEN -> {
        int places = reserve(Integer.MAX_VALUE);
        try {
          yield places > 0 && claim(places, false); // else the next result makes room
        } finally {
          claimed.addAndGet(-places);
        }
      }
      case PROBE -> claimed.get() == 0 && claim(1, true);
      case SHUT -> {
        othersWait = false;
        while (gate.givingUp() && expiry.deadLetterWaiting()) {}
        yield false;
      }
    };
  }

  private boolean claim(int places, boolean probe) {
    othersWait = false;
    if (gate.isRateLimited()) {
      return claimInLine(places, probe);
    }
    List<ClaimedEmail> emails = claimDue(places, probe);
    start(emails, Duration.ZERO);
    othersWait |= emails.size() == places;
    return !emails.isEmpty();
  }

  /**
   * Claims only as many emails as get their turn in time: one that comes too late is given back,
   * and has taken its turn from another. No instance takes turns while another one claims.
   */
  private boolean claimInLine(int places, boolean probe) {
    record Line(List<ClaimedEmail> emails, Duration turn) {}

    Line line =
        transaction.execute(
            _ -> {
              int inTime = Math.min(places, gate.turnsWithin(delivery.longestWait()));
              List<ClaimedEmail> emails = inTime == 0 ? List.of() : claimDue(inTime, probe);
              othersWait |= emails.size() == inTime;
              return new Line(emails, gate.takeTurns(emails.size()));
            });
    start(line.emails(), line.turn());
    return !line.emails().isEmpty();
  }

  /**
   * Claims up to twice the call limit, so that the next emails are ready when a call ends. Where
   * the provider remembers no keys, each claim of an instance that dies is left to a person: there
   * no email is claimed before it may be called for.
   */
  private int reserve(int wanted) {
    int places = running ? gate.places() : 0;
    int most = places < inFlight || !email.remembers() ? places : 2 * inFlight;
    int before = claimed.getAndUpdate(now -> now + Math.clamp(most - now, 0, wanted));
    return Math.clamp(most - before, 0, wanted);
  }

  private void start(List<ClaimedEmail> emails, Duration firstTurn) {
    claimed.addAndGet(emails.size());
    Duration turn = firstTurn;
    for (ClaimedEmail email : emails) {
      Duration wait = turn;
      Thread.ofVirtual().name("email").start(() -> send(email, wait));
      turn = turn.plus(gate.betweenCalls());
    }
  }

  private void send(ClaimedEmail email, Duration turn) {
    Result result = Delivery.notTried(email);
    try {
      if (turn.isPositive()) {
        Thread.sleep(turn);
      }
      calls.acquire();
      try {
        if (running) {
          result = delivery.deliver(email);
        }
      } finally {
        calls.release();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts an email", e);
    } finally {
      ended.add(result);
      news.release();
    }
  }

  @Override
  public void start() {
    running = true;
    worker = Thread.ofPlatform().daemon().name("inbox").start(this::work);
  }

  /** After the listeners: calls under way come to their end, what has not begun is given back. */
  @Override
  public void stop() {
    running = false;
    news.release();
    try {
      if (worker != null) {
        worker.join(longestStop);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** Started before the listeners, stopped after them. */
  @Override
  public int getPhase() {
    return 0;
  }
}
