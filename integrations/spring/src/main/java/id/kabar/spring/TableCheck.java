package id.kabar.spring;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.ClassUtils;

/** Stops the startup if the table is certainly missing after the application's migrations. */
final class TableCheck implements SmartInitializingSingleton {

  private static final Log log = LogFactory.getLog(TableCheck.class);
  private static final String LIQUIBASE = "liquibase.integration.spring.SpringLiquibase";
  private static final Duration MIGRATION_TIMEOUT = Duration.ofMinutes(1);

  private final Databases databases;
  private final ListableBeanFactory beans;

  TableCheck(Databases databases, ListableBeanFactory beans) {
    this.databases = databases;
    this.beans = beans;
  }

  @Override
  public void afterSingletonsInstantiated() {
    int all = databases.byName().size();
    List<String> missing = withoutTable();
    if (missing.size() == all && hasAsynchronousLiquibase()) {
      log.warn("The table kabar_outbox is missing; waiting up to a minute for Liquibase.");
      Instant deadline = Instant.now().plus(MIGRATION_TIMEOUT);
      while (missing.size() == all && Instant.now().isBefore(deadline)) {
        pause();
        missing = withoutTable();
      }
    }
    if (missing.size() == all) {
      throw new StartupFailure(
          "The table kabar_outbox does not exist, so every email would fail.",
          """
          Create the table in one of these ways:
            - Liquibase: include id/kabar/spring/schema/changelog.xml.
            - Flyway: call KabarSchema.create(context.getConnection()) in a Java migration.
            - Set kabar.mail.initialize-schema=always.
          If another DataSource bean has the table, set kabar.mail.data-source to its name.
          If the table is created later, set kabar.mail.check-table=false.
          Tests can send without Kabar: set kabar.mail.direct=true.""");
    }
    if (!missing.isEmpty()) {
      log.warn("Emails will fail in the databases " + missing + ", which lack kabar_outbox.");
    }
  }

  private List<String> withoutTable() {
    List<String> missing = new ArrayList<>();
    for (var database : databases.byName().entrySet()) {
      try {
        if (!Databases.ask(database.getValue(), KabarSchema::exists)) {
          missing.add(database.getKey());
        }
      } catch (SQLException | RuntimeException failure) {
        // The role may only be able to insert.
        log.warn(
            "Failed to check that the database '%s' has kabar_outbox: %s"
                .formatted(database.getKey(), failure));
      }
    }
    return missing;
  }

  /** JHipster's class, which many projects have copied, does not reveal when it has finished. */
  private boolean hasAsynchronousLiquibase() {
    return ClassUtils.isPresent(LIQUIBASE, null)
        && beans.getBeanProvider(ClassUtils.resolveClassName(LIQUIBASE, null)).stream()
            .anyMatch(bean -> bean.getClass().getSimpleName().contains("Async"));
  }

  private static void pause() {
    try {
      Thread.sleep(500);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting for kabar_outbox", interrupted);
    }
  }
}
