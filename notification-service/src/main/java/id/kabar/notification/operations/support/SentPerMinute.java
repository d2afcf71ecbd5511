package id.kabar.notification.operations.support;

import id.kabar.support.database.SqlFile;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Counts the emails that the provider has accepted, for the chart of the overview page. */
@Component
class SentPerMinute {

  private static final String LAST_HOUR = SqlFile.read(SentPerMinute.class, "sent-per-minute.sql");

  /** The emails that the provider accepted in one minute. */
  @Schema(name = "HistoryQueriesMinute")
  record Minute(Instant minute, long emails) {}

  private final JdbcClient jdbc;

  SentPerMinute(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  List<Minute> lastHour() {
    return jdbc.sql(LAST_HOUR).query(Minute.class).list();
  }
}
