package id.kabar.notification;

import id.kabar.notification.consumer.Topics;
import id.kabar.notification.settings.NotificationSettings;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Forgets, in small batches, what nobody can ask for any more. */
@Component
record Retention(JdbcClient jdbc, Topics topics, NotificationSettings settings) {

  private static final Logger log = LoggerFactory.getLogger(Retention.class);

  /** Of each kind, what one run may delete; the rest waits for the next. */
  private static final int BATCHES_PER_RUN = 100;

  /**
   * An attempt of unknown outcome is forgotten only once a person has discarded its letter: without
   * its row a late replay would send blindly.
   */
  private static final String EVENTS =
      """
      with old as (
          (select event_id from processed_event
           where state = 'SENT' and sent_at < now() - cast(:retention as interval)
           order by sent_at
           limit :batch)
          union all
          (select event_id from processed_event p
           where state = 'UNSENT' and last_failed_at < now() - cast(:retention as interval)
             and not exists (select from inbox i where i.event_id = p.event_id)
             and not exists (
                 select from dead_letter d
                 where d.event_id = p.event_id and d.state in ('OPEN', 'REPLAYED'))
             and (unknown_since is null or exists (
                 select from dead_letter d
                 where d.event_id = p.event_id and d.state = 'DISCARDED'))
           order by last_failed_at
           limit :batch)
      )
      delete from processed_event p
      using old
      where p.event_id = old.event_id
        and p.state <> 'SENDING'
      """;

  /** Nobody sends these letters again, and the topic has its copy. */
  private static final String ADDRESSES =
      """
      update dead_letter
      set payload = null
      where id in (
          select id from dead_letter
          where settled_at < now() - cast(:retention as interval) and payload is not null
            and dead_letter_offset is not null
          order by settled_at
          limit :batch)
      """;

  /** Without its discarded letter an unsent event would be sent when it comes again. */
  private static final String LETTERS =
      """
      delete from dead_letter
      where id in (
          select id from dead_letter d
          where settled_at < now() - cast(:retention as interval)
            and not exists (
                select from processed_event p
                where p.event_id = d.event_id and p.state = 'UNSENT')
          order by settled_at
          limit :batch)
      """;

  private static final String REPLAYS =
      "delete from replay_job where ended_at < now() - cast(:retention as interval)";

  private static final String RESENT_EMAILS =
      "delete from resend where at < now() - cast(:retention as interval)";

  @Scheduled(
      initialDelayString = "${notification.ledger.prune-every:10m}",
      fixedDelayString = "${notification.ledger.prune-every:10m}")
  void prune() {
    NotificationSettings.Ledger keep = settings.ledger();
    long forgotten =
        prune(ADDRESSES, keep.addressRetention())
            + prune(LETTERS, keep.settledLetterRetention())
            + prune(REPLAYS, keep.settledLetterRetention())
            + prune(RESENT_EMAILS, keep.retention());
    try {
      Duration comesAgain = topics.retention(); // an event that is forgotten would be sent again
      forgotten +=
          prune(EVENTS, comesAgain.compareTo(keep.retention()) > 0 ? comesAgain : keep.retention());
    } catch (KafkaException e) {
      log.warn("Events are remembered until Kafka says how long it keeps them", e);
    }
    if (forgotten > 0) {
      log.info("Forgot {} events, letters and replays past their retention", forgotten);
    }
  }

  private long prune(String statement, Duration retention) {
    long forgotten = 0;
    for (int batch = 0; batch < BATCHES_PER_RUN; batch++) {
      int deleted =
          jdbc.sql(statement)
              .param("retention", retention.toString())
              .param("batch", settings.ledger().pruneBatch())
              .update();
      forgotten += deleted;
      if (deleted == 0) {
        break;
      }
    }
    return forgotten;
  }
}
