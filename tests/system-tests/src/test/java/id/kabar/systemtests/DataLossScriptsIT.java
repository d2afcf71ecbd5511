package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.OnlyInProof;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The chaos scripts that destroy data. Their stack is not passed on, because other tests count its
 * records.
 */
@Tag("slow")
@OnlyInProof(
    name = "data-loss",
    coveredBy = {"ReconciliationIT", "BackupRunbookIT"})
class DataLossScriptsIT {

  @AutoClose private static Kabar kabar;

  @BeforeAll
  static void start() {
    kabar = RunningKabar.takeOver();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka-drop-records", "notifications-db-restore"})
  void lostDataIsRecovered(String script) throws Exception {
    Run run = Script.chaos(kabar, script, "5");

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output())
        .containsPattern("[1-9] were missing and have been recovered")
        .contains("PASS " + script);
    kabar.settle();
  }
}
