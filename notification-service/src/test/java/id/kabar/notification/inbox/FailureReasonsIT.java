package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.receipt;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A dead letter's reason decides what follows, whatever its detail says. */
@Tag("slow")
@Tag("sql")
class FailureReasonsIT {

  private static final String RELEASED_SENTENCE = "order-service has no such order or email";
  private static final Database DATABASE =
      TestPostgres.shared().freshDatabase("reasons", "notification_service");

  private static List<String> migratedReasons;

  @AutoClose private final GivenStore store = new GivenStore(DATABASE);
  private final NewEmail email = receipt();

  @BeforeAll
  static void migrateDeadLettersOfTheLastRelease() {
    var flyway =
        Flyway.configure().dataSource(DATABASE.jdbcUrl(), DATABASE.user(), DATABASE.password());
    flyway.target("241").load().migrate();
    DATABASE.execute(
        """
        select open_dead_letter(gen_random_uuid(), null, cause, detail, 1, now(), now(), true)
        from (values ('UNEXPECTED', 'order-service has no such order or email'),
                     ('OUTCOME_UNKNOWN', 'order-service has no such attachments; if they were lost'),
                     ('UNEXPECTED', 'Waiting for the templates of welcome: create en/welcome/'),
                     ('UNEXPECTED', 'Template en/welcome/body.txt failed: no such field'),
                     ('UNEXPECTED', 'Internal error (IllegalStateException)'),
                     ('REJECTED', 'Template not found')) released (cause, detail)
        """);
    flyway.target("latest").load().migrate();
    migratedReasons = DATABASE.texts("select reason from dead_letter order by id");
  }

  @BeforeEach
  void oneEmailIsWaiting() {
    store.empty();
    store.enqueue(email);
  }

  @Test
  void migrationClassifiesTheReleasedSentences() {
    assertThat(migratedReasons)
        .containsExactly(
            "REQUEST_LOST", "REQUEST_LOST", "TEMPLATES_MISSING", "TEMPLATE_FAILED", null, null);
  }

  @Test
  void lostRequestIsRequeuedWhateverItsDetail() {
    fail(FailureReason.REQUEST_LOST, "reworded");

    assertThat(store.enqueue(email)).isOne();
  }

  @Test
  void detailAloneRequeuesNothing() {
    fail(null, RELEASED_SENTENCE);

    assertThat(store.enqueue(email)).isZero();
  }

  @Test
  void laterFailureReplacesTheReason() {
    fail(FailureReason.REQUEST_LOST, "reworded");
    store.enqueue(email);
    store.deadLetter(store.claimOnly(email), Cause.REJECTED);

    assertThat(store.enqueue(email)).isZero();
  }

  private void fail(@Nullable FailureReason reason, String detail) {
    var attempt = new FailedAttempt(Cause.UNEXPECTED, detail, null, null, false, reason);
    store.results.deadLetter(List.of(new Failed(store.claimOnly(email), attempt)));
  }
}
