package id.kabar.notification.settings;

import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationStyle;

/**
 * Consuming events, retries and retention.
 *
 * @param inFlight Maximum concurrent provider calls per instance. Unless it is set, a provider
 *     without idempotency keys gets at most 10.
 */
@ConfigurationProperties("notification")
public record NotificationSettings(
    @DefaultValue("64") int inFlight,
    @DefaultValue Outage outage,
    @DefaultValue Topics topics,
    @DefaultValue Listener listener,
    @DefaultValue Ledger ledger,
    @DefaultValue DeadLetters deadLetters,
    @DefaultValue Redrive redrive,
    @DefaultValue Resend resend) {

  /**
   * Provider outages.
   *
   * @param deadLetterAfter Time from the start of an outage until waiting emails become dead
   *     letters, or {@code forever}. They are still sent automatically when the provider recovers.
   */
  public record Outage(@DefaultValue("60s") Hold deadLetterAfter) {}

  /** A duration, or {@code forever}. */
  public record Hold(@Nullable Duration atMost) {

    /** Parses the setting. A small number without a unit was hardly meant as milliseconds. */
    public static Hold of(String text) {
      String value = text.strip().toLowerCase(Locale.ROOT);
      if (value.matches("[1-9]\\d{0,2}")) {
        throw new IllegalArgumentException(
            "The duration has no unit. Add one, as in " + value + "s.");
      }
      return new Hold(value.equals("forever") ? null : DurationStyle.detectAndParse(text.strip()));
    }

    public boolean isOver(Duration waited) {
      return atMost != null && waited.compareTo(atMost) >= 0;
    }
  }

  /**
   * Kafka topics.
   *
   * @param orderPaid Topic of payment events, which outbox-relay creates.
   * @param orderEvents Topic of refunds, shipments and cancellations, which outbox-relay creates.
   * @param deadLetters Topic that receives a copy of each dead letter.
   * @param retention Assumed retention of events in Kafka. A longer retention on the topic takes
   *     precedence.
   * @param deadLetterRetention Retention of the dead-letter topic.
   */
  public record Topics(
      @DefaultValue("order.paid") String orderPaid,
      @DefaultValue("order.events") String orderEvents,
      @DefaultValue("order.paid.DLT") String deadLetters,
      @DefaultValue("7d") Duration retention,
      @DefaultValue("30d") Duration deadLetterRetention) {}

  /**
   * The Kafka consumer and retries.
   *
   * @param group Kafka consumer group.
   * @param backoff Delay between two attempts at the same email.
   * @param maxRetries Retries after the first attempt, before the email becomes a dead letter.
   * @param stallTimeout Time without progress on due work after which the instance reports that it
   *     is not ready.
   * @param concurrency Consumer threads per instance. One thread stores thousands of events per
   *     second.
   * @param checkInterval Interval between checks of the topics and consumers.
   */
  public record Listener(
      @DefaultValue("notification-service") String group,
      @DefaultValue("2s") Duration backoff,
      @DefaultValue("4") int maxRetries,
      @DefaultValue("3m") Duration stallTimeout,
      @DefaultValue("1") int concurrency,
      @DefaultValue("10s") Duration checkInterval) {}

  /**
   * Claims and retention in the database.
   *
   * @param claimLifetime Minimum time before another instance takes over an email in flight. It is
   *     extended automatically to cover the provider's timeout.
   * @param retention Time for which a sent event is recorded, to detect duplicates. It must cover
   *     the retention of the event and dead-letter topics together.
   * @param closedDeadLetterRetention Retention of resolved and discarded dead letters.
   * @param addressRetention Retention of customer data in resolved and discarded dead letters.
   * @param pruneBatch Maximum rows that one statement prunes.
   * @param pruneInterval Interval between pruning runs.
   */
  public record Ledger(
      @DefaultValue("15s") Duration claimLifetime,
      @DefaultValue("45d") Duration retention,
      @DefaultValue("90d") Duration closedDeadLetterRetention,
      @DefaultValue("30d") Duration addressRetention,
      @DefaultValue("1000") int pruneBatch,
      @DefaultValue("10m") Duration pruneInterval) {}

  /**
   * Dead letters and manual replays.
   *
   * @param publishTimeout Maximum time for Kafka to acknowledge copies of dead letters.
   * @param publishBackoff Delay before a failed copy is published again.
   * @param maxReplays Replays of one dead letter after which a replay must be forced.
   * @param replaysPerSecond Default rate of a bulk replay, for all instances together.
   * @param maxBulkSize Maximum dead letters that one request replays or discards.
   * @param group Kafka consumer group that reads the dead-letter topic.
   * @param sampleInterval Interval between updates of the dead-letter metrics.
   */
  public record DeadLetters(
      @DefaultValue("10s") Duration publishTimeout,
      @DefaultValue("2s") Duration publishBackoff,
      @DefaultValue("5") int maxReplays,
      @DefaultValue("50") int replaysPerSecond,
      @DefaultValue("10000") int maxBulkSize,
      @DefaultValue("notification-service-dead-letters") String group,
      @DefaultValue("15s") Duration sampleInterval) {}

  /**
   * Automatic replay after an outage.
   *
   * @param enabled Whether dead letters caused by an outage are replayed automatically.
   * @param rate Maximum dead letters per second, for all instances together.
   * @param maxAttempts Automatic replays that may fail while the provider works, before the dead
   *     letter is left to an operator.
   * @param backoff Delay after the first failed automatic replay. It doubles with each failure.
   * @param maxBackoff Maximum delay between automatic replays.
   * @param batch Maximum dead letters in one automatic replay.
   * @param pollInterval Interval between polls for dead letters to replay.
   */
  public record Redrive(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("500") int rate,
      @DefaultValue("10") int maxAttempts,
      @DefaultValue("30s") Duration backoff,
      @DefaultValue("10m") Duration maxBackoff,
      @DefaultValue("10000") int batch,
      @DefaultValue("2s") Duration pollInterval) {

    /** The limit for {@code awaits_redrive}; zero if redrives are disabled. */
    public int allowedAttempts() {
      return enabled ? maxAttempts : 0;
    }
  }

  /**
   * Limits on resending by operators.
   *
   * @param perOrder Maximum resent emails per order.
   * @param perHour Maximum resent emails per hour, for all orders together.
   */
  public record Resend(@DefaultValue("5") int perOrder, @DefaultValue("100") int perHour) {}
}
