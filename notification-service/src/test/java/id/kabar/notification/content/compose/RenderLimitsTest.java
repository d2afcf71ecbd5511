package id.kabar.notification.content.compose;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.store.FailureReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenderLimitsTest {

  private static final String LINE = "x".repeat(99) + " ";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "body.html, %s, LINE, 4000000 characters",
    "body.html, {{#withDirection}}%s{{/withDirection}}, LINE, 4000000 characters",
    "body.txt, %s, LINE, 1000000 characters",
    "body.txt, %s, {{#data.rows}}{{/data.rows}}, 1000000 steps",
    "body.txt, %s, {{.}}, 1000000 steps"
  })
  void loopInALoopFailsPermanentlyAndNamesTheLimit(
      String file, String around, String row, String limit) throws IOException {
    var kind =
        new GivenKind(folder, file, "a" + around.formatted(nested(row.replace("LINE", LINE))));

    assertThatExceptionOfType(RenderFailed.class)
        .isThrownBy(() -> kind.email(rows(300)))
        .withMessageContainingAll("en/note/" + file, limit)
        .matches(it -> it.isPermanent() && it.reason() == FailureReason.TEMPLATE_FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "body.html, LINE, 50, characters",
    "body.txt, LINE, 50, characters",
    "body.txt, {{#data.rows}}{{/data.rows}}, 70, steps"
  })
  void renderingInASmallLaneStopsEarly(String file, String row, int rows, String unit)
      throws IOException {
    var kind = new GivenKind(folder, file, "a" + nested(row.replace("LINE", LINE)));
    Envelope event = kind.event("{\"rows\": " + nCopies(rows, 1) + "}");

    assertThatExceptionOfType(RenderFailed.class)
        .isThrownBy(() -> kind.content.email(event, /* mayBeLarge= */ false))
        .withMessageContaining("204800 " + unit)
        .matches(RenderFailed::exceedsLimit);
    assertThat(kind.content.email(event, /* mayBeLarge= */ true).text()).startsWith("a");
  }

  @Test
  void rendersABodyAtTheLimit() throws IOException {
    var kind =
        new GivenKind(
            folder, "body.txt", "a", "body.html", "{{^data.rows}}a{{/data.rows}}" + nested(LINE));

    assertThat(kind.email(rows(200)).html().length()).isEqualTo(4_000_000);
  }

  @Test
  void encodedListThatExceedsTheLimitIsNotSentAsText() throws IOException {
    var kind =
        new GivenKind(folder, "body.txt", "a" + nested(LINE), "example.json", "{\"rows\": [1]}");

    assertThatThrownBy(() -> kind.email(Map.of("rows", nCopies(300, 1).toString())))
        .hasMessageContaining("1000000 characters");
  }

  @Test
  void templateCheckSharesTheLimit() throws IOException {
    var kind =
        new GivenKind(
            folder,
            "body.txt",
            "{{>long}}".repeat(11),
            "../../partials/long.txt",
            LINE.repeat(1_000));

    assertThat(kind.content.templates.error(null, "note").orElseThrow())
        .contains("1000000 characters");
  }

  /** Escaping makes each of these characters five. */
  @Test
  void builtInReceiptOfTheLargestOrderStaysBelowTheLimit() {
    String item =
        "{'name': '%1$s', 'description': '%1$s', 'quantity': 1, 'unitAmount': 1}"
            .formatted("&".repeat(230));

    String html =
        new GivenContent()
            .email("receipt", "{'totalAmount': 500, 'items': " + nCopies(500, item) + "}")
            .html();

    assertThat(html.length()).isBetween(1_000_000, 2_000_000);
  }

  private static String nested(String row) {
    return "{{#data.rows}}{{#data.rows}}" + row + "{{/data.rows}}{{/data.rows}}";
  }

  private static Map<String, ?> rows(int count) {
    return Map.of("rows", nCopies(count, 1));
  }
}
