package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.sending.failure.Signature;
import id.kabar.notification.sending.failure.SuspendingReply;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.support.database.SqlFile;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Returns dead letters to the inbox whose rejection has turned out to concern the account, or to be
 * a shared refusal. The first emails of such a series are dead-lettered before the series can be
 * recognized.
 */
@Component
class AccountRejections {

  private static final Logger log = LoggerFactory.getLogger(AccountRejections.class);

  private static final String RECENT_REJECTIONS =
      SqlFile.read(AccountRejections.class, "recent-rejections.sql");

  private static final String IS_ANY_SHARED =
      "select (max(shared_at) > now() - cast(? as interval)) is true from failed_call";

  record Rejection(long id, String detail, @Nullable Integer signature, boolean shared) {

    boolean got(SuspendingReply reply) {
      return reply.isSameAs(signature == null ? null : new Signature(signature), detail);
    }
  }

  private final JdbcClient jdbc;
  private final DeadLetterRules rules;
  private final ReplayQueue queue;
  private final ReplayJobs jobs;
  private final SendingState sending;
  private final NotificationSettings.Redrive settings;

  AccountRejections(
      JdbcClient jdbc,
      DeadLetterRules rules,
      ReplayQueue queue,
      ReplayJobs jobs,
      SendingState sending,
      NotificationSettings settings) {
    this.jdbc = jdbc;
    this.rules = rules;
    this.queue = queue;
    this.jobs = jobs;
    this.sending = sending;
    this.settings = settings.redrive();
  }

  @Scheduled(fixedDelayString = "${notification.redrive.poll-interval:2s}")
  void requeue() {
    SendingStatus status = sending.status();
    if (!settings.enabled() || (status.rejection() == null && !isAnyRefusalShared())) {
      return;
    }
    Optional<SuspendingReply> suspending = sending.suspendingReply(status);
    List<Long> ids =
        jdbc
            .sql(RECENT_REJECTIONS)
            .params(rules.parameters())
            .param("rejection", status.rejection())
            .param("period", FailedCalls.RETRY_PERIOD.toString())
            .query(Rejection.class)
            .list()
            .reversed()
            .stream()
            .filter(each -> each.shared() || suspending.filter(each::got).isPresent())
            .map(Rejection::id)
            .toList();
    if (!ids.isEmpty()) {
      var request =
          new ReplayRequest(
              "notification-service",
              null,
              "other recipients got the same rejection",
              settings.rate());
      long job = jobs.create(ReplayKind.REDRIVE, request, ids.size(), 0, List.of());
      int requeued = queue.replay(ids, request, ReplayKind.REDRIVE, job, false);
      log.info("Requeued {} dead letters whose rejection other recipients got too", requeued);
    }
  }

  private boolean isAnyRefusalShared() {
    return jdbc.sql(IS_ANY_SHARED)
        .param(FailedCalls.RETRY_PERIOD.toString())
        .query(Boolean.class)
        .single();
  }
}
