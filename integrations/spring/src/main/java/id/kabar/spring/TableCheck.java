package id.kabar.spring;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.util.ClassUtils;

/** Stops the startup if the table is certainly missing after the application's migrations. */
final class TableCheck implements SmartInitializingSingleton {

  private static final Log log = LogFactory.getLog(TableCheck.class);
  private static final String LIQUIBASE = "liquibase.integration.spring.SpringLiquibase";
  private static final String CREATE_THE_TABLE =
      """
      Create the table in one of these ways:
        - Liquibase: include id/kabar/spring/schema/changelog.xml.
        - Flyway: call KabarSchema.create(context.getConnection()) in a Java migration.
        - Without either, set kabar.mail.initialize-schema=always.
      """;
  private static final String ALTERNATIVES =
      """
      If another DataSource bean has the table, set kabar.mail.data-source to its name.
      If the table is created later, set kabar.mail.check-table=false.
      Tests can send without Kabar: set kabar.mail.direct=true.""";

  private final Databases databases;
  private final ListableBeanFactory beans;

  TableCheck(Databases databases, ListableBeanFactory beans) {
    this.databases = databases;
    this.beans = beans;
  }

  @Override
  public void afterSingletonsInstantiated() {
    List<String> missing = new ArrayList<>();
    Set<String> schemas = new TreeSet<>();
    for (var database : databases.byName().entrySet()) {
      try {
        if (!findsTable(database.getValue())) {
          missing.add(database.getKey());
          schemas.addAll(Databases.ask(database.getValue(), KabarSchema::locations));
        }
      } catch (SQLException | RuntimeException failure) {
        // The role may only be able to insert.
        log.warn(
            "Failed to check that the database '%s' has kabar_outbox: %s"
                .formatted(database.getKey(), failure));
      }
    }
    if (missing.size() == databases.byName().size()) {
      report(schemas.isEmpty() ? CREATE_THE_TABLE + ALTERNATIVES : selectOneOf(schemas));
    } else if (!missing.isEmpty()) {
      log.warn("Emails will fail in the databases " + missing + ", which lack kabar_outbox.");
    }
  }

  private static String selectOneOf(Set<String> schemas) {
    return """
        A table of that name is in %1$s. If it is not this application's, create one as the starter's README shows.
        If your migration created it there, as with a default-schema:
          - PostgreSQL: add currentSchema=%2$s,public to spring.datasource.url and to Kabar's
            ORDERS_SHOP_OUTBOX_URL, and run: grant usage on schema %2$s to kabar
          - MySQL and MariaDB: name that database in both URLs.
        """
            .formatted(schemas, schemas.size() == 1 ? schemas.iterator().next() : "SCHEMA")
        + ALTERNATIVES;
  }

  private boolean findsTable(DataSource database) throws SQLException {
    return Databases.ask(
        database,
        first ->
            KabarSchema.exists(first)
                && (!needsSecondConnection(database)
                    || Databases.ask(database, KabarSchema::exists)));
  }

  /** Liquibase can leave its default schema selected on one of the pool's connections. */
  private boolean needsSecondConnection(DataSource database) {
    return liquibase().stream()
            .anyMatch(bean -> new BeanWrapperImpl(bean).getPropertyValue("defaultSchema") != null)
        && beans.getBeanProvider(DataSourcePoolMetadataProvider.class).stream()
            .map(provider -> provider.getDataSourcePoolMetadata(database))
            .noneMatch(pool -> pool != null && Objects.equals(pool.getMax(), 1));
  }

  /** A failure would close the pool under JHipster's Liquibase, whose lock would then remain. */
  private void report(String fix) {
    String problem = "The application does not find the table kabar_outbox, so its emails fail.";
    if (liquibase().stream().noneMatch(bean -> bean.getClass().getSimpleName().contains("Async"))) {
      throw new StartupFailure(problem, fix);
    }
    log.warn(problem + " Liquibase may still be creating it. Otherwise:\n" + fix);
  }

  private List<?> liquibase() {
    return ClassUtils.isPresent(LIQUIBASE, null)
        ? beans.getBeanProvider(ClassUtils.resolveClassName(LIQUIBASE, null)).stream().toList()
        : List.of();
  }
}
