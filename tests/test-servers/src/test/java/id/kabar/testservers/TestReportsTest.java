package id.kabar.testservers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestReportsTest {

  private static final String TIMEOUT = "org.awaitility.core.ConditionTimeoutException: 2 minutes ";
  private static final String START = "id.kabar.localstack.servers.ServerStartFailed: kafka";

  @ParameterizedTest
  @CsvSource({
    "PASSED, system-tests, failsafe, system-out, " + START,
    "SKIPPED, system-tests, failsafe, skipped, postfix is not installed",
    "RETRY, system-tests, failsafe, error, " + START,
    "RETRY, system-tests, failsafe, error, " + TIMEOUT + TestReports.HISTORY_INTACT,
    "RETRY, order-service, failsafe, error, " + TIMEOUT,
    "FAILED, system-tests, failsafe, error, " + TIMEOUT,
    "FAILED, notification-service, failsafe, error, " + TIMEOUT,
    "FAILED, order-service, surefire, error, " + TIMEOUT,
    "FAILED, system-tests, failsafe, failure, 2 emails " + TestReports.HISTORY_INTACT,
    "FAILED, system-tests, failsafe, error, id.kabar.serviceclient.ServerFailed: HTTP 500"
  })
  void retriesOnlyFailedStartsAndTimeoutsThatHideNoLostEmail(
      String outcome, String module, String plugin, String tag, String trace, @TempDir Path root)
      throws Exception {
    Path report =
        Files.createDirectories(root.resolve(module, "target", plugin + "-reports"))
            .resolve("TEST-A.xml");
    Files.writeString(
        report,
        "<testsuite><testcase classname='A' name='b'><%1$s>%2$s</%1$s></testcase></testsuite>"
            .formatted(tag, trace));

    assertThat(TestReports.read(report))
        .singleElement()
        .asString()
        .startsWith(outcome + "\t" + module + "\tA\tb\t");
  }
}
