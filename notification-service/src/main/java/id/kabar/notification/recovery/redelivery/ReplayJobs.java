package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.event.Rows;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.support.database.SqlFile;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Creates and cancels replay jobs, and reads their progress. */
@Component
public class ReplayJobs {

  private static final String CREATE = SqlFile.read(ReplayJobs.class, "create-replay-job.sql");
  private static final String CANCEL = SqlFile.read(ReplayJobs.class, "cancel-replay-job.sql");

  private static final String FIND = "select * from replay_job_progress where id = :job";

  private static final String LIST =
      "select * from replay_job_progress where cast(:before as bigint) is null or id < :before order by id desc limit :limit";

  private final JdbcClient jdbc;
  private final SendingState sending;

  ReplayJobs(JdbcClient jdbc, SendingState sending) {
    this.jdbc = jdbc;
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
    return jdbc.sql(FIND).param("job", job).query((row, _) -> job(row)).optional();
  }

  /** Returns the newest first. */
  public List<ReplayJob> list(@Nullable Long before, int limit) {
    return jdbc.sql(LIST)
        .param("before", before)
        .param("limit", limit)
        .query((row, _) -> job(row))
        .list();
  }

  private ReplayJob job(ResultSet row) throws SQLException {
    return ReplayJob.of(row, sending.status().reason() != null);
  }
}
