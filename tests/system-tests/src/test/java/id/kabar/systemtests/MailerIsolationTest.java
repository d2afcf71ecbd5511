package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.Decoy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Django and PHP tests ignore an application's settings, also when run without Maven. */
@Tag("slow")
class MailerIsolationTest {

  private static final String DJANGO =
      """
      import os, django.db, project
      project.set_up()
      print(list(os.environ))
      django.db.connection.connect()
      """;

  private static final String PHP =
      """
      register_shutdown_function(fn () => print_r(array_keys(getenv() + $_ENV + $_SERVER)));
      require 'integrations/php/tests/bootstrap.php';
      """;

  @Test
  void djangoTestsReachOnlyTheScratchDatabase() throws Exception {
    assertIsolated(MailingShop.python(), "-B", "-c", DJANGO);
  }

  @Test
  void phpTestsReachOnlyTheScratchDatabase() throws Exception {
    assertIsolated(MailingShop.php(), "-r", PHP);
  }

  private static void assertIsolated(String... command) throws Exception {
    try (Decoy scratch = new Decoy();
        Decoy decoy = new Decoy("127.0.0.2", scratch.port())) {
      String url = "postgresql://shop:shop@%s:%s/shop";
      Map<String, String> shell =
          Map.of(
              "PYTHONPATH",
              "integrations/django:" + MailerPackages.DJANGO_TESTS,
              "KABAR_TEST_DATABASE_URL",
              url.formatted("127.0.0.1", scratch.port()),
              "DATABASE_URL",
              url.formatted("127.0.0.2", decoy.port()),
              "PGHOSTADDR",
              "127.0.0.2", // overrides a URL's host
              "FALLBACK_MAILER_DSN",
              "smtp://127.0.0.2:" + decoy.port());

      String output = Script.run(shell, List.of(command)).output();

      assertThat(decoy.connections()).as(output).isZero();
      assertThat(scratch.connections()).as(output).isPositive();
      assertThat(output).contains("KABAR_TEST_DATABASE_URL").doesNotContain("FALLBACK_MAILER_DSN");
    }
  }
}
