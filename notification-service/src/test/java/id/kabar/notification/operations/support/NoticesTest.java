package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.Programs;
import id.kabar.testservers.ExternalProgram;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the unit tests of the pages' notices, which need no browser. */
@Tag("slow")
class NoticesTest {

  @Test
  void noticesStateWhatHappened() {
    String node = ExternalProgram.require("node").toString();

    Programs.Result result = Programs.run(List.of(node, "--test", "src/test/js/notices.test.mjs"));

    assertThat(result.code()).as(result.text()).isZero();
  }
}
