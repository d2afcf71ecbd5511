package id.kabar.notification.deadletter;

import id.kabar.notification.sending.state.SendingState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the progress of replay jobs. */
@Component
class ReplayJobs {

  private static final String JOBS =
      """
      select j.*, (select count(*) from inbox i where i.job_id = j.id) as in_inbox,
             (select json_object_agg(state, letters) from (
                 select d.state, count(*) as letters
                 from dead_letter d
                 where d.id in (select letter_id from dead_letter_audit a where a.job_id = j.id and a.at <= now())
                 group by d.state) today) as today
      from replay_job j
      """;

  private static final String FIND = JOBS + "where id = :job";

  private static final String LIST =
      JOBS + "where cast(:before as bigint) is null or id < :before order by id desc limit :limit";

  private final JdbcClient jdbc;
  private final SendingState sending;

  ReplayJobs(JdbcClient jdbc, SendingState sending) {
    this.jdbc = jdbc;
    this.sending = sending;
  }

  Optional<ReplayJob> find(long job) {
    return jdbc.sql(FIND).param("job", job).query((row, _) -> job(row)).optional();
  }

  /** Returns the newest first. */
  List<ReplayJob> list(@Nullable Long before, int limit) {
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
