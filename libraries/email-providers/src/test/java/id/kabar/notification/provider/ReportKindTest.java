package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportKindTest {

  @ParameterizedTest
  @CsvSource({
    "true, '', BOUNCED",
    "false, '', FAILED",
    "true, smtp; 552-5.2.2 The inbox is out of storage space, FAILED",
    "true, smtp;552 Mailbox full, FAILED",
    "true, 550 Over quota (4.2.2), FAILED",
    "false, 550 5.1.1 No such user, BOUNCED",
    "false, 550 5.1.10 Recipient not found, BOUNCED",
    "true, 552 5.1.1 No such user, BOUNCED",
    "true, 550 5.7.515 Access denied, FAILED",
    "true, 550 5.1.1 Sender address rejected, FAILED",
    "true, 554 Looks like spam, FAILED",
    "true, 550 Mailbox unavailable, BOUNCED",
    "true, 550 Mailbox unavailable; try later, FAILED",
    "true, 552 Sorry, FAILED",
    "false, 450 4.1.1 No such user, FAILED",
    "false, 550 5.1.8 Bad sender, FAILED",
    "false, 554 5.7.1 Host 5.1.1.20 or 20.5.1.1 is listed, FAILED"
  })
  void statusCodeOverridesTheProvidersVerdict(boolean permanent, String reply, ReportKind kind) {
    assertThat(ReportKind.ofBounce(permanent, reply)).isEqualTo(kind);
  }

  @Test
  void onlyTwoKindsAreFailures() {
    assertThat(ReportKind.values())
        .filteredOn(ReportKind::isFailure)
        .containsExactly(ReportKind.BOUNCED, ReportKind.FAILED);
  }
}
