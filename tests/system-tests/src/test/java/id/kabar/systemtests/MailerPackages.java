package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The Django and PHP packages, built as the release builds them and installed into a folder. */
record MailerPackages(Path folder) {

  static final Path DJANGO_TESTS = Script.CHECKOUT.resolve("integrations/django/tests");

  /** Symfony Mailer comes from Debian, so Composer needs no registry. */
  private static final String APPLICATION =
      """
      {"repositories": [{"packagist.org": false}, {"type": "artifact", "url": "php"}],
       "replace": {"symfony/mailer": "6.4.0"}}
      """;

  static MailerPackages install(Path folder) throws IOException, InterruptedException {
    String composer = ExternalProgram.require("composer-trixie").toString();
    String python = MailingShop.python();
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    run(Map.of(), java, "release/src/build/Packages.java", ".", folder.toString());
    run(
        Map.of(),
        python,
        "-m",
        "pip",
        "--isolated",
        "install",
        "--no-index",
        "--no-deps",
        "--find-links=" + folder.resolve("django"),
        "--target=" + folder.resolve("site-packages"),
        "kabar-mail");
    Files.writeString(folder.resolve("composer.json"), APPLICATION);
    run(
        Map.of("COMPOSER_HOME", folder.resolve("home").toString(), "COMPOSER_DISABLE_NETWORK", "1"),
        composer,
        "--no-interaction",
        "--working-dir=" + folder,
        "require",
        "kabar/mailer");
    return new MailerPackages(folder);
  }

  /** Returns the environment of the packages' tests, and of the shops that share their setup. */
  Map<String, String> environment(String databaseUrl, Path caches) {
    return Map.of(
        "PYTHONPATH",
        folder.resolve("site-packages") + ":" + DJANGO_TESTS,
        "PYTHONDONTWRITEBYTECODE",
        "1",
        "SHOP_VENDOR",
        folder.resolve("vendor").toString(),
        "SHOP_FOLDER",
        caches.toString(),
        "TMPDIR",
        caches.toString(),
        "KABAR_TEST_DATABASE_URL",
        databaseUrl);
  }

  static void run(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    Run run = Script.run(environment, List.of(command));
    assertThat(run.code()).as(run.output()).isZero();
  }
}
