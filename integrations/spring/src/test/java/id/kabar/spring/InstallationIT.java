package id.kabar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMailMessage;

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
  void readmeExamplesSendUnlessTheyAreRolledBack() {
    try (var shop = new Shop(beans -> beans.registerBean(ReadmeExamples.class))) {
      shop.jdbc().execute("create table orders (id bigint, paid boolean)");
      ReadmeExamples examples = shop.context.getBean(ReadmeExamples.class);

      examples.pay(1042, "budi@example.com");
      shop.rollBack(() -> examples.pay(1043, "citra@example.com"));

      assertThat(shop.fields("to")).containsExactly(ANI, "budi@example.com");
    }
  }

  @Test
  void needsNoMailServerExceptForALargeEmail() {
    try (var shop = new Shop()) {
      SimpleMailMessage largeWithCrlf = Shop.receipt(ANI);
      largeWithCrlf.setText("xxxx\n".repeat(1_400_000));
      SimpleMailMessage largeHeaders = Shop.receipt(ANI);
      largeHeaders.setSubject("x".repeat(256 * 1024));

      shop.send(ANI);

      assertThatThrownBy(() -> shop.sender().send(largeWithCrlf, largeHeaders))
          .hasMessageContaining("Set spring.mail.host");
      assertThat(shop.fields("to")).containsExactly(ANI);
      assertThat(mailHealth(shop)).startsWith("UP");
    }
  }

  @Test
  void healthCheckTestsTheTableInsteadOfTheMailServer() {
    try (var shop =
        new Shop(
            "spring.mail.host=127.0.0.1",
            "spring.mail.protocol=none",
            "spring.mail.test-connection=true")) {
      assertThat(mailHealth(shop)).startsWith("UP");

      shop.jdbc().execute("drop table kabar_outbox");

      assertThat(mailHealth(shop)).startsWith("DOWN").contains("kabar_outbox");
    }
  }

  @Test
  void replacesTheApplicationsOwnSenderAndWarnsOfASubclass() {
    var own = new JavaMailSenderImpl();
    own.setProtocol("none");
    own.getJavaMailProperties().setProperty("mail.smtp.auth", "true");
    try (var shop =
        new Shop(
            beans -> {
              beans.registerBean("billing", JavaMailSender.class, () -> own);
              beans.registerBean("custom", JavaMailSender.class, () -> new JavaMailSenderImpl() {});
            })) {
      var billing = shop.context.getBean("billing", JavaMailSenderImpl.class);

      billing.send(email -> Shop.receipt(ANI).copyTo(new MimeMailMessage(email)));

      assertThat(shop.fields("to")).containsExactly(ANI);
      assertThat(billing.getSession().getProperty("mail.smtp.auth")).isEqualTo("true");
      assertThat(shop.log()).contains("'custom' has its own class").doesNotContain("'billing'");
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
  @ValueSource(strings = {"", "${UNSET_SALT}"})
  void doesNotStartWithoutASalt(String salt) {
    assertThatThrownBy(() -> new Shop("kabar.mail.salt=" + salt).close())
        .rootCause()
        .hasMessageStartingWith("Set kabar.mail.salt");
  }

  @Test
  void canBeSwitchedOff() {
    try (var shop =
        new Shop("kabar.mail.enabled=false", "kabar.mail.salt=", "spring.mail.host=127.0.0.1")) {
      assertThat(shop.sender()).isExactlyInstanceOf(JavaMailSenderImpl.class);
    }
  }

  /** An expression, because the health types have different packages in Spring Boot 3 and 4. */
  private static String mailHealth(Shop shop) {
    return new SpelExpressionParser()
        .parseExpression("health().toString()")
        .getValue(shop.context.getBean("mailHealthContributor"), String.class);
  }
}
