package id.kabar.notification.store;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.testservers.Database;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A migration gets its lock without stopping the instances that use the table. */
@Tag("slow")
@Tag("sql")
class LockForMigrationIT {

  private final Database database = GivenStore.migratedDatabase();

  @AutoClose private final GivenStore migration = new GivenStore(database);
  @AutoClose private final GivenStore reader = new GivenStore(database);
  @AutoClose private final GivenStore instance = new GivenStore(database);

  @Test
  void excludesVacuumsButNoStatementsWhileItWaitsForATransaction() {
    reader.run("begin");
    reader.texts("select 1 from inbox");
    migration.run("begin");
    CompletableFuture<Void> locked =
        runAsync(() -> migration.run("call lock_for_migration('inbox')"));

    await().until(() -> grantedLocks().contains("ShareUpdateExclusiveLock"));
    assertThat(instance.enqueue(GivenStore.receipt())).isOne();
    assertThat(locked).isNotDone();

    reader.run("commit");
    locked.join();
    assertThat(grantedLocks()).contains("AccessExclusiveLock");
    assertThat(migration.texts("show lock_timeout")).containsExactly("0");
  }

  private List<String> grantedLocks() {
    return instance.texts(
        """
        select mode from pg_locks join pg_database d on d.oid = database
        where granted and relation = 'inbox'::regclass and datname = current_database()
        """);
  }
}
