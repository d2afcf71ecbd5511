package id.kabar.spring;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** The beans that use the table, which direct mode does not need. */
@Configuration(proxyBeanMethods = false)
// Negating the quoted text converts "on", "no" and the like, as Spring Boot's binder does.
@ConditionalOnExpression("!'${kabar.mail.direct:false}'")
@Import(DatabaseInitializationDependencyConfigurer.class)
@Lazy(false) // a wrong setup must stop the startup, not the first email
final class OutboxConfiguration {

  private static final Log log = LogFactory.getLog(OutboxConfiguration.class);
  private static final String MIGRATED_SCHEMAS =
      "${spring.liquibase.default-schema:${spring.flyway.default-schema:"
          + "${spring.flyway.schemas:${spring.flyway.schemas[0]:}}}}";

  /** Creates the table after the migrations, because Flyway rejects a schema that is not empty. */
  @Bean
  @DependsOnDatabaseInitialization
  Databases kabarDatabases(KabarMailSettings settings, BeanFactory beans, Environment environment)
      throws SQLException {
    String name = settings.dataSource();
    DataSource dataSource =
        name == null
            ? beans.getBeanProvider(DataSource.class).getIfAvailable()
            : beans.getBean(name, DataSource.class);
    if (dataSource == null) {
      throw new StartupFailure(
          "Kabar needs a JDBC DataSource for the table kabar_outbox.",
          "Add spring-boot-starter-jdbc and your database's JDBC driver. With R2DBC, also define"
              + " a DataSource bean, because Spring Boot creates none. Tests can set"
              + " kabar.mail.direct=true instead.");
    }
    var databases = new Databases(dataSource);
    boolean inMemory = databases.areInMemory();
    if (inMemory) {
      log.warn(
          "Kabar cannot read an in-memory database, so emails stay in kabar_outbox. To send them"
              + " through spring.mail.host, set kabar.mail.direct=true.");
    }
    boolean initialize =
        switch (settings.initializeSchema()) {
          case ALWAYS -> true;
          case EMBEDDED -> inMemory;
          case NEVER -> false;
        };
    if (initialize && !isInMigratedSchema(databases, environment)) {
      for (DataSource database : databases.byName().values()) {
        KabarSchema.initialize(database);
      }
    }
    return databases;
  }

  /** Kabar would not read a second table in another schema. Each tenant does need its own. */
  private static boolean isInMigratedSchema(Databases databases, Environment environment)
      throws SQLException {
    String schema = environment.resolvePlaceholders(MIGRATED_SCHEMAS).split(",", 2)[0].strip();
    var all = List.copyOf(databases.byName().values());
    return all.size() == 1 && Databases.ask(all.get(0), KabarSchema::locations).contains(schema);
  }

  @Bean
  Payloads kabarPayloads(
      KabarMailSettings settings, Databases databases, ObjectProvider<EmailLabeler> labeler) {
    return new Payloads(settings.saltFor(databases), labeler);
  }

  @Bean
  Outbox kabarOutbox(
      Databases databases, TransactionPhases phases, List<DataSourcePoolMetadataProvider> pools) {
    return new Outbox(
        databases.dataSource(), phases, new CompositeDataSourcePoolMetadataProvider(pools));
  }

  @Bean
  @ConditionalOnExpression("!!'${kabar.mail.check-table:true}'")
  TableCheck kabarTableCheck(Databases databases, ListableBeanFactory beans) {
    return new TableCheck(databases, beans);
  }

  @Bean
  WaitingEmails kabarWaitingEmails(Databases databases) {
    return new WaitingEmails(databases);
  }

  @Bean
  @ConditionalOnExpression(
      "!!'${management.health.kabar.enabled:${management.health.defaults.enabled:true}}'")
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE) // Spring creates it early to learn its type
  static OutboxHealth<?> kabarHealthIndicator(ObjectProvider<WaitingEmails> waiting) {
    return OutboxHealth.of(waiting);
  }
}
