package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.event.Rows;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Creates and cancels replay jobs, and reads their progress. */
@Component
public class ReplayJobs {

  private static final String CREATE = SqlFile.read(ReplayJobs.class, "create-replay-job.sql");
  private static final String CANCEL = SqlFile.read(ReplayJobs.class, "cancel-replay-job.sql");
  private static final String LIST = SqlFile.read(ReplayJobs.class, "list-replay-jobs.sql");

  private static final String SKIP =
      "update replay_job set refused = refused + :count where id = :job";

  private final JdbcClient jdbc;
  private final QueueStatements statements;
  private final SendingState sending;

  ReplayJobs(JdbcClient jdbc, QueueStatements statements, SendingState sending) {
    this.jdbc = jdbc;
    this.statements = statements;
    this.sending = sending;
  }

  /**
   * Creates a replay job and returns its id.
   *
   * @param examples pairs of id and reason for the first of the refused dead letters
   */
  long create(
      ReplayKind kind,
      ReplayRequest request,
      int matched,
      int refused,
      List<List<Object>> examples) {
    return jdbc.sql(CREATE)
        .param("kind", kind == ReplayKind.REPLAY ? "OPERATOR" : "REDRIVE")
        .param("operator", request.by())
        .param("reason", request.reason())
        .param("filter", request.filter())
        .param("perSecond", request.perSecond())
        .param("letters", matched)
        .param("refused", refused)
        .param("refusals", Rows.of(examples))
        .param("length", request.interval().multipliedBy(matched).toString())
        .query(Long.class)
        .single();
  }

  /** Counts dead letters as refused that another request has closed or replayed first. */
  void skip(long job, int count) {
    jdbc.sql(SKIP).param("job", job).param("count", count).update();
  }

  /**
   * Reopens the job's dead letters that were not claimed yet, with the unknown outcomes that it
   * overrode. Returns false if there was none.
   */
  public boolean cancel(long job, String operator, @Nullable String reason) {
    return jdbc.sql(CANCEL)
            .param("job", job)
            .param("operator", operator)
            .param("reason", reason)
            .update()
        == 1;
  }

  public Optional<ReplayJob> find(long job) {
    return list(job + 1, 1).stream().filter(found -> found.id() == job).findAny();
  }

  /** Returns the newest first. */
  public List<ReplayJob> list(@Nullable Long before, int limit) {
    return statements.query(
        LIST,
        Map.of("before", before == null ? Long.MAX_VALUE : before, "limit", limit),
        (row, _) -> ReplayJob.of(row, sending.status().reason() != null));
  }
}
