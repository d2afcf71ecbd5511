package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.inbox.FailedCall;
import id.kabar.notification.inbox.FailedCall.Sharing;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # stage      | code | text                        | sharing  | compared | blames the recipient
          RECIPIENT    | 550 | Mailbox unavailable          | ALWAYS   | true  | false
          END_OF_DATA  | 550 | 5.4.6 Unusual sending        | ALWAYS   | true  | false
          RECIPIENT    | 451 | 4.7.1 Try again later        | ALWAYS   | true  | false
          RECIPIENT    | 554 | Sender address rejected: shh | ALWAYS   | true  | false
          END_OF_DATA  | 554 | Looks like spam              | IN_A_ROW | true  | false
          RECIPIENT    | 450 | 4.1.2 Domain not found       | IN_A_ROW | true  | true
          RECIPIENT    | 550 | This account is deactivated  | IN_A_ROW | true  | true
          RECIPIENT    | 450 | 4.2.1 Enough                 | IN_A_ROW | true  | true
          RECIPIENT    | 450 | 4.1.1 User unknown           | NEVER    | false | true
          RECIPIENT    | 550 | 5.1.1 User unknown           | NEVER    | false | true
          RECIPIENT    | 452 | 4.2.2 Mailbox full           | NEVER    | false | true
          RECIPIENT    | 450 | User is receiving too much   | NEVER    | false | true
          RECIPIENT    | 554 | Relay access denied          | NEVER    | false | false
          END_OF_DATA  | 550 | Failed DMARC                 | NEVER    | false | false
          SENDER       | 550 | Sender rejected              | NEVER    | false | false
          SENDER       | 550 | User unknown                 | NEVER    | false | false
          END_OF_DATA  |     | Read timed out               | NEVER    | false | false
          HTTP_REQUEST | 422 | No                           | NEVER    | true  | false
          """)
  void onlyAnUnexplainedSmtpReplyCanBeShared(
      Stage stage, Integer code, String text, Sharing sharing, boolean compared, boolean blames) {
    FailedCall call =
        evidence(
                "ani@example.com",
                false,
                new FailureReport(stage, code, null, text, null, null, null))
            .orElseThrow();

    assertThat(call.sharing()).isEqualTo(sharing);
    assertThat(call.signature() != null).isEqualTo(compared);
    assertThat(call.blamesRecipient()).isEqualTo(blames);
  }

  @ParameterizedTest
  @CsvSource({"450, 4.1.2 No DOMAIN, 2", "450, Later, 3", "550, This account is closed, 3"})
  void deferredDomainIsWitnessedByDomains(int code, String text, int witnesses) {
    List<FailedCall> calls =
        Stream.of("a@one.example", "A@ONE.example", "b@one.example", "a@two.example")
            .flatMap(
                to ->
                    evidence(
                        to,
                        false,
                        FailureReport.smtp(
                            Stage.RECIPIENT, code, text.replace("DOMAIN", to.substring(2))))
                        .stream())
            .toList();

    assertThat(calls.stream().map(FailedCall::signature).distinct()).hasSize(1);
    assertThat(calls.stream().map(FailedCall::recipient).distinct()).hasSize(3);
    assertThat(calls.stream().map(FailedCall::witness).distinct()).hasSize(witnesses);
  }

  @ParameterizedTest
  @CsvSource({"Sender address rejected, NEVER", "Enough for now, ALWAYS"})
  void brandsRejectedSenderIsNoLimit(String text, Sharing sharing) {
    Call call = Call.start(UUID.randomUUID(), "a@b", false, false);
    var report = FailureReport.smtp(Stage.RECIPIENT, 550, text);

    assertThat(call.evidenceOf(Diagnosis.of(report, true)).map(FailedCall::sharing))
        .hasValue(sharing);
  }

  @Test
  void copiesAndLocalFailuresAreNoEvidence() {
    var refusal = FailureReport.smtp(Stage.RECIPIENT, 550, "No");

    assertThat(evidence("a@b", true, refusal).orElseThrow())
        .returns(null, FailedCall::recipient)
        .returns(null, FailedCall::witness);
    assertThat(evidence("a@b", false, refusal.withHint(FailureKind.BUSY))).isEmpty();
    assertThat(evidence("a@b", false, FailureReport.noResponse(Stage.PREPARE, ""))).isEmpty();
  }

  private static Optional<FailedCall> evidence(String to, boolean copy, FailureReport report) {
    return Call.start(UUID.randomUUID(), to, false, copy).evidenceOf(diagnosis(report));
  }
}
