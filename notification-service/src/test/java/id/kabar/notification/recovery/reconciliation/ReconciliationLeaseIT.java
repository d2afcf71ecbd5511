package id.kabar.notification.recovery.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.settings.ReconciliationSettings;
import id.kabar.notification.store.GivenStore;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;

@Tag("slow")
@Tag("sql")
class ReconciliationLeaseIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final ReconciliationState holder = instance();
  private final ReconciliationState other = instance();
  private Instant acquiredAt;

  @BeforeEach
  void acquire() {
    store.jdbc.sql("update reconciliation set leased_by = null").update();
    acquiredAt = holder.acquireLease().orElseThrow();
  }

  @Test
  void holderStartsTheNextRunWithoutAWrite() {
    holder.recordSuccess();
    age("5 s");
    String version = rowVersion();

    assertThat(holder.acquireLease().orElseThrow()).isAfter(acquiredAt);
    assertThat(other.acquireLease()).isEmpty();
    assertThat(rowVersion()).isEqualTo(version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 hour", "-1 hour"})
  void anotherInstanceTakesAnExpiredLease(String age) {
    age(age);

    assertThat(other.acquireLease()).isPresent();
    assertThat(holder.acquireLease()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"15 s", "1 hour"})
  void holderRenewsALeaseThatIsMoreThanHalfOver(String age) {
    age(age);
    String version = rowVersion();

    assertThat(holder.acquireLease()).isPresent();
    assertThat(rowVersion()).isNotEqualTo(version);
    assertThat(other.acquireLease()).isEmpty();
  }

  @Test
  void anotherInstanceTakesAReleasedLease() {
    holder.releaseLease();

    assertThat(other.acquireLease()).isPresent();
  }

  private static ReconciliationState instance() {
    return new ReconciliationState(
        store.jdbc, new Binder(List.of()).bindOrCreate("any", ReconciliationSettings.class));
  }

  private static void age(String age) {
    store
        .jdbc
        .sql("update reconciliation set leased_at = now() - cast(? as interval)")
        .param(age)
        .update();
  }

  private static String rowVersion() {
    return store.jdbc.sql("select xmin::text from reconciliation").query(String.class).single();
  }
}
