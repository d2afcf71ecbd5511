package id.kabar.notification.webhooks;

import id.kabar.notification.deadletter.Letters;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.store.Cause;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Keeps the provider's reports with the emails they are about. */
@Component
class Reports {

  private static final Logger log = LoggerFactory.getLogger(Reports.class);

  /** The same report again changes nothing. */
  private static final String TAKE =
      """
      insert into delivery_report (id, message_id, kind, at, detail)
      values (:id, :message, :kind, :at, cast(:detail as text))
      on conflict (id) do nothing
      """;

  /** An email that bounced needs a person: it has a letter until it is sent to another address. */
  private static final String MATCH =
      """
      with matched as (
          update delivery_report r
          set event_id = p.event_id
          from processed_event p
          where r.event_id is null
            and (r.message_id = cast(:message as text) or r.received_at > now() - cast(:since as interval))
            and p.provider_message_id = r.message_id
          returning r.event_id, r.kind, r.at, r.detail, p.order_id
      )
      insert into dead_letter as d
          (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at, headers)
      select distinct on (event_id)
             'event:' || event_id, event_id, order_id, 'BOUNCED',
             'the customer''s mail server refused it' || coalesce(': ' || detail, ''), 'OPEN', 1, at, at, '[]'
      from matched
      where kind = 'BOUNCED'
      order by event_id, at
      on conflict (reference) do update
      set cause = excluded.cause,
          detail = excluded.detail,
          state = 'OPEN',
          last_failed_at = excluded.last_failed_at,
          dead_letter_partition = null,
          dead_letter_offset = null,
          settled_at = null
      """;

  /** Reports about other emails of the shop. */
  private static final String FORGET =
      """
      delete from delivery_report
      where event_id is null and received_at < now() - cast(:since as interval)
      """;

  /** An email whose answer was lost is known to be sent when it is repeated, at the latest then. */
  private static final Duration MARGIN = Duration.ofHours(1);

  private final JdbcClient jdbc;
  private final Letters letters;
  private final MeterRegistry meters;
  private final EmailSettings email;

  Reports(JdbcClient jdbc, Letters letters, MeterRegistry meters, EmailSettings email) {
    this.jdbc = jdbc;
    this.letters = letters;
    this.meters = meters;
    this.email = email;
    for (Report.Kind kind : Report.Kind.values()) {
      count(kind, 0);
    }
  }

  void take(String id, Report report) {
    int news =
        jdbc.sql(TAKE)
            .param("id", id)
            .param("message", report.messageId())
            .param("kind", report.kind().name())
            .param("at", report.at().atOffset(ZoneOffset.UTC))
            .param("detail", report.detail())
            .update();
    count(report.kind(), news);
    match(report.messageId(), Duration.ZERO);
  }

  private void count(Report.Kind kind, int news) {
    meters
        .counter("notification.reports", "kind", kind.name().toLowerCase(Locale.ROOT))
        .increment(news);
  }

  /** A report may be faster than the note that its email was sent. */
  @Scheduled(fixedDelay = 5_000)
  void matchRecent() {
    match(Duration.ofMinutes(1));
  }

  /** Most of the others are about other emails: to look for them takes longer. */
  @Scheduled(fixedDelay = 600_000)
  void matchAll() {
    Duration longest = email.keyWindow().plus(MARGIN);
    if (match(longest)) {
      jdbc.sql(FORGET).param("since", longest.toString()).update();
    }
  }

  private boolean match(Duration since) {
    try {
      if (email.webhooks().enabled()) {
        match(null, since);
      }
      return email.webhooks().enabled();
    } catch (DataAccessException e) {
      log.debug("Reports wait for the database", e);
      return false;
    }
  }

  private void match(@Nullable String message, Duration since) {
    int bounced =
        jdbc.sql(MATCH).param("message", message).param("since", since.toString()).update();
    if (bounced > 0) {
      letters.opened(Cause.BOUNCED, bounced);
    }
  }
}
