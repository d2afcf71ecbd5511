package id.kabar.spring;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An application that has the starter on its class path; by default with JDBC on H2. */
final class Shop implements AutoCloseable {

  static final String WITH_JPA = "spring.autoconfigure.exclude=";

  @EnableAutoConfiguration
  @EnableAsync
  static class Application {

    @TransactionalEventListener
    public void afterCommit(Runnable event) {
      event.run();
    }

    @Async
    public CompletableFuture<Void> inBackground(Runnable task) {
      task.run();
      return CompletableFuture.completedFuture(null);
    }
  }

  final ConfigurableApplicationContext context;

  // Shared, because Spring Boot resets the logging when another application starts.
  private static final ListAppender<ILoggingEvent> log = new ListAppender<>();

  Shop(String... properties) {
    this(beans -> {}, properties);
  }

  Shop(Consumer<GenericApplicationContext> beans, String... properties) {
    context =
        new SpringApplicationBuilder(Application.class)
            .properties(
                "kabar.mail.salt=pepper",
                "spring.main.banner-mode=off",
                "spring.flyway.enabled=false",
                "spring.liquibase.enabled=false",
                "management.health.diskspace.enabled=false",
                "spring.data.jpa.repositories.enabled=false",
                "spring.autoconfigure.exclude="
                    + "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,"
                    + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration")
            .properties(properties)
            .initializers(
                starting -> {
                  log.list = new CopyOnWriteArrayList<>();
                  log.start();
                  ((Logger) LoggerFactory.getLogger("org.springframework.boot.diagnostics"))
                      .addAppender(log);
                  ((Logger) LoggerFactory.getLogger("id.kabar.spring")).addAppender(log);
                  beans.accept((GenericApplicationContext) starting);
                })
            .run();
  }

  JavaMailSenderImpl sender() {
    return context.getBean(JavaMailSenderImpl.class);
  }

  DataSource dataSource() {
    return context.getBean(DataSource.class);
  }

  JdbcTemplate jdbc() {
    return new JdbcTemplate(dataSource());
  }

  TransactionTemplate transaction() {
    return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
  }

  TransactionTemplate transaction(int propagation) {
    TransactionTemplate transaction = transaction();
    transaction.setPropagationBehavior(propagation);
    return transaction;
  }

  void commit(Runnable work) {
    transaction().executeWithoutResult(status -> work.run());
  }

  void rollBack(Runnable work) {
    rollBack(transaction(), work);
  }

  static void rollBack(TransactionTemplate transaction, Runnable work) {
    transaction.executeWithoutResult(
        status -> {
          work.run();
          status.setRollbackOnly();
        });
  }

  static SimpleMailMessage receipt(String... to) {
    var message = new SimpleMailMessage();
    message.setFrom("shop@example.com");
    message.setTo(to);
    message.setSubject("Your order 1042");
    message.setText("Thank you.");
    return message;
  }

  void send(String... to) {
    sender().send(receipt(to));
  }

  List<JsonNode> rows() {
    return jdbc()
        .query(
            "select payload from kabar_outbox where type = 'email' order by id",
            (row, number) -> JsonMapper.shared().readTree(row.getString(1)));
  }

  List<String> fields(String name) {
    return rows().stream().map(row -> row.path(name).asString("")).toList();
  }

  String health(String component) {
    return askActuator(
        "{healthForPath('" + component + "')}.![status.code + ' ' + details.toString()][0]");
  }

  String overallHealth() {
    return askActuator("health().status.code");
  }

  /** An expression, because the health types have different packages in Spring Boot 3 and 4. */
  private String askActuator(String expression) {
    return new SpelExpressionParser()
        .parseExpression(expression)
        .getValue(context.getBean("healthEndpoint"), String.class);
  }

  String log() {
    return log.list.toString();
  }

  void reset() {
    commit(() -> jdbc().execute("delete from kabar_outbox"));
    log.list.clear();
  }

  @Override
  public void close() {
    context.close();
  }
}
