package id.kabar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verifyNoInteractions;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.SpringBootVersion;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionTemplate;

/** What adding the jar does to differently configured applications. */
@Tag("slow")
class InstallationIT {

  private static final String ANI = "ani@example.com";

  @Test
  void runsOnTheExpectedSpringBoot() {
    assertThat(SpringBootVersion.getVersion())
        .startsWith(System.getProperty("expected-spring-boot", "4."));
  }

  @Test
  void jarOfTheReadmeNeedsOnlyJava17() throws Exception {
    String version = System.getProperty("kabar.version");
    String name = "kabar-spring-boot-starter-" + version + ".jar";
    assertThat(Path.of("README.md")).content().contains(name, "<version>" + version + "<");

    try (var jar = FileSystems.newFileSystem(Path.of("target", name))) {
      assertThat(
              Files.readString(
                  jar.getPath("META-INF/maven/id.kabar/kabar-spring-boot-starter/pom.xml")))
          .doesNotContain("<parent>", "${", "<scope>compile", "<scope>runtime");
      int majorVersion = Files.readAllBytes(jar.getPath("id/kabar/spring/Outbox.class"))[7];
      assertThat(majorVersion).isEqualTo(61);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "../../README.md"})
  void readmeShowsTheTestedExample(String page) throws Exception {
    String example = Files.readString(Path.of(page)).split("```java", 2)[1].split("```", 2)[0];

    assertThat(Path.of("src/test/java/id/kabar/spring/ReadmeExamples.java"))
        .content()
        .containsIgnoringWhitespaces(example);
  }

  @Test
  void readmeShowsTheTestedMigrationAndKey() throws Exception {
    Path sources = Path.of("src/test/java/id/kabar/spring");
    String tested =
        Files.readString(sources.resolve("V7__Kabar_outbox.java"))
            + Files.readString(sources.resolve("ReadmeExamples.java"));
    String[] examples = Files.readString(Path.of("README.md")).split("```java", -1);

    assertThat(Stream.of(examples).skip(2).map(text -> text.split("```", 2)[0]))
        .isNotEmpty()
        .allSatisfy(example -> assertThat(tested).containsIgnoringWhitespaces(example));
  }

  @Test
  void readmeExamplesSendUnlessTheyAreRolledBack() {
    try (var shop = new Shop(beans -> beans.registerBean(ReadmeExamples.class))) {
      shop.jdbc().execute("create table orders (id bigint, paid boolean)");
      ReadmeExamples examples = shop.context.getBean(ReadmeExamples.class);

      examples.pay(1042, "budi@example.com");
      shop.rollBack(() -> examples.pay(1043, "citra@example.com"));

      assertThat(shop.fields("to")).containsExactly(ANI, "budi@example.com");
      assertThat(shop.log()).doesNotContain("cannot protect");
    }
  }

  @Test
  void needsNoSaltInMemoryAndNoMailServerExceptForALargeEmail() {
    try (var shop = new Shop("kabar.mail.salt=")) {
      SimpleMailMessage largeWithCrlf = Shop.receipt(ANI);
      largeWithCrlf.setText("xxxx\n".repeat(1_400_000));
      SimpleMailMessage largeHeaders = Shop.receipt(ANI);
      largeHeaders.setSubject("x".repeat(256 * 1024));

      shop.send(ANI);

      assertThatThrownBy(() -> shop.sender().send(largeWithCrlf, largeHeaders))
          .hasMessageContaining("Set spring.mail.host");
      assertThat(shop.fields("to")).containsExactly(ANI);
      assertThat(shop.health("mail")).startsWith("UP");
      shop.context.getBean(WaitingEmails.class).check();
      assertThat(shop.health("kabar")).startsWith("UP");
    }
  }

  @Test
  void healthCheckTestsTheTableInsteadOfTheMailServer() {
    try (var shop =
        new Shop(
            "spring.mail.host=127.0.0.1",
            "spring.mail.protocol=none",
            "spring.mail.test-connection=true")) {
      assertThat(shop.health("mail")).startsWith("UP");

      shop.jdbc().execute("drop table kabar_outbox");

      assertThat(shop.health("mail")).startsWith("DOWN").contains("kabar_outbox");
    }
  }

  @Test
  void replacesTheApplicationsOwnSenderUnlessExemptOrAMockAndWarnsOfASubclass() {
    var own = new JavaMailSenderImpl();
    own.setProtocol("none");
    own.getJavaMailProperties().setProperty("mail.smtp.auth", "true");
    JavaMailSenderImpl mock = mock();
    try (var shop =
        new Shop(
            beans -> {
              beans.registerBean("billing", JavaMailSender.class, () -> own);
              beans.registerBean("custom", JavaMailSender.class, () -> new JavaMailSenderImpl() {});
              beans.registerBean("alerts", JavaMailSender.class, JavaMailSenderImpl::new);
              beans.registerBean("mock", JavaMailSender.class, () -> mock);
              beans.registerBean("spied", JavaMailSender.class, JavaMailSenderImpl::new);
              beans.registerBean(SpyBean.class);
            },
            "kabar.mail.exempt-senders=alerts,typo")) {
      var billing = shop.context.getBean("billing", JavaMailSenderImpl.class);

      billing.send(email -> Shop.receipt(ANI).copyTo(new MimeMailMessage(email)));

      assertThat(shop.fields("to")).containsExactly(ANI);
      assertThat(billing.getSession().getProperty("mail.smtp.auth")).isEqualTo("true");
      assertThat(shop.log())
          .contains("'custom' has its own class", "'typo'")
          .doesNotContain("'billing'", "'alerts'");
      assertThat(shop.context.getBean("alerts")).isExactlyInstanceOf(JavaMailSenderImpl.class);
      assertThat(shop.context.getBean("mock")).isSameAs(mock);
      verifyNoInteractions(mock);
      assertThat(shop.context.getBean("spied"))
          .isInstanceOf(KabarMailSender.class)
          .matches(spied -> mockingDetails(spied).isSpy(), "a spy");
    }
  }

  @Test
  void writesToTheNamedDataSource() {
    var orders = new DriverManagerDataSource("jdbc:h2:mem:orders;DB_CLOSE_DELAY=-1");
    try (var shop =
        new Shop(
            beans -> {
              beans.registerBean("orders", DataSource.class, () -> orders);
              beans.registerBean(
                  "reports", DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:"));
            },
            "kabar.mail.data-source=orders")) {
      shop.send(ANI);

      assertThat(new JdbcTemplate(orders).queryForList("select id from kabar_outbox")).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"DATABASE_TO_UPPER=false", "DATABASE_TO_LOWER=TRUE"})
  void createsTheTableOnH2WithAnyCaseOfNames(String option) {
    String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;" + option;
    Flyway.configure()
        .dataSource(url, "sa", "")
        .defaultSchema("app")
        .javaMigrations(new V7__Kabar_outbox())
        .load()
        .migrate();

    try (var shop = new Shop("spring.datasource.url=" + url, "spring.flyway.default-schema=app")) {
      shop.send(ANI);

      assertThat(shop.rows()).hasSize(1);
    }
  }

  @Test
  void followsActuatorsSwitchInAnySpelling() {
    try (var shop = new Shop("management.health.defaults.enabled=off")) {
      assertThat(shop.context.containsBean("kabarHealthIndicator")).isFalse();
    }
  }

  @Test
  void sendsDuringTheShutdownOfALazyApplication() {
    var database = new DriverManagerDataSource("jdbc:h2:mem:shutdown;DB_CLOSE_DELAY=-1");
    try (var shop =
        new Shop(
            beans -> beans.registerBean(DataSource.class, () -> database),
            "spring.main.lazy-initialization=true")) {
      JavaMailSender sender = shop.sender();
      ((DefaultSingletonBeanRegistry) shop.context.getBeanFactory())
          .registerDisposableBean("digest", () -> sender.send(Shop.receipt(ANI)));
    }

    assertThat(new JdbcTemplate(database).queryForList("select id from kabar_outbox")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void methodThatJoinsAnEndedTransactionIsOutsideIt(boolean direct) {
    try (var shop =
        new Shop("kabar.mail.require-transaction=true", "kabar.mail.direct=" + direct)) {
      Runnable listener = () -> shop.commit(() -> shop.send(ANI));

      shop.commit(() -> shop.context.publishEvent(listener));

      assertThat(shop.log()).contains("outside a transaction");
    }
  }

  @Test
  void namesAMissingDataSource() {
    String withoutDatabase =
        "spring.autoconfigure.exclude="
            + "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration,"
            + "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";

    assertThatThrownBy(() -> new Shop(withoutDatabase).close())
        .rootCause()
        .hasMessageContainingAll("R2DBC", "kabar.mail.direct=true");
  }

  @Test
  void namesAnUnsupportedSpringBoot() {
    assertThatThrownBy(() -> SupportedSpringBoot.require("3.4.13"))
        .hasMessageContainingAll("3.5 or later", "3.4.13", "kabar.mail.enabled=false");
  }

  @Test
  void requireTransactionRejectsEveryOtherSend() {
    try (var shop = new Shop("kabar.mail.require-transaction=true", "kabar.mail.direct=off")) {
      Runnable rejected =
          () ->
              assertThatThrownBy(() -> shop.send("budi@example.com"))
                  .isInstanceOf(IllegalTransactionStateException.class);
      TransactionTemplate readOnly = shop.transaction();
      readOnly.setReadOnly(true);

      rejected.run();
      readOnly.executeWithoutResult(status -> rejected.run());
      shop.commit(() -> shop.context.publishEvent(rejected));
      shop.commit(() -> shop.send(ANI));

      assertThat(shop.fields("to")).containsExactly(ANI);
    }
  }

  @Test
  void canBeSwitchedOff() {
    try (var shop =
        new Shop("kabar.mail.enabled=false", "kabar.mail.salt=", "spring.mail.host=127.0.0.1")) {
      assertThat(shop.sender()).isExactlyInstanceOf(JavaMailSenderImpl.class);
      assertThat(shop.context.getBean(EmailStatuses.class).of(1042)).isEmpty();
    }
  }

  /** Wraps the bean "spied" at the moment at which {@code @MockitoSpyBean} would. */
  static final class SpyBean implements BeanPostProcessor, PriorityOrdered {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return name.equals("spied") ? spy(bean) : bean;
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
