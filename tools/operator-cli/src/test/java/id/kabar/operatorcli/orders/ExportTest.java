package id.kabar.operatorcli.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import java.util.Collections;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@ResourceLock(Resources.SYSTEM_OUT)
class ExportTest {

  private static final String RECEIPT = "{'kind': 'receipt', 'event': {'id': 'internal'}}";

  @Test
  void joinsAllPagesAndTheirOutcomesIntoOneDocument() throws IOException {
    CommandRun run = export(ExportTest::respond);

    assertThat(run.code()).as(run.errors()).isZero();
    JsonNode document = JsonMapper.shared().readTree(run.output());
    assertThat(document.findValuesAsString("orderNumber")).containsExactly("1", "2");
    assertThat(document.at("/orders/1/emails").findValuesAsString("status"))
        .hasSize(1001)
        .containsOnly("sent");
    assertThat(document.at("/requestedEmails/0/outcomes/0/status").asString()).isEqualTo("sent");
    assertThat(document.get("notIncluded"))
        .hasToString("{\"orders\":3,\"requestedEmails\":4,\"expiredOrders\":5}");
    assertThat(run.output())
        .contains("Zoë ./kabar up 100%", "0.10000000000000000001")
        .doesNotContain("internal");
    assertThat(run.errors())
        .contains("2 orders and 1 requested email", "3 orders and 4", "expired: 5", "Review");
  }

  @ParameterizedTest
  @ValueSource(strings = {"page-2", "requestedEmails", "events"})
  void failedRequestFailsTheCommandWithoutADocument(String failing) throws IOException {
    CommandRun run = export(it -> it.contains(failing) ? FakeDeployment.BAD_REQUEST : respond(it));

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.output()).isEmpty();
    assertThat(run.errors()).contains("Nothing was exported", "HTTP 400");
  }

  @ParameterizedTest
  @ValueSource(strings = {"address", "events"})
  void failsIfAServiceHasNoExport(String request) throws IOException {
    CommandRun run = export(it -> it.contains(request) ? FakeDeployment.NOT_FOUND : respond(it));

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.output()).isEmpty();
    assertThat(run.errors()).contains("/erasures/export returned HTTP 404");
  }

  @Test
  void addressWithoutDataGetsAnEmptyDocumentAndAWarning() throws IOException {
    CommandRun run = export(_ -> "{'entries': [], 'notIncluded': 0, 'next': null}");

    assertThat(run.code()).isZero();
    assertThat(JsonMapper.shared().readTree(run.output()).required("orders")).isEmpty();
    assertThat(run.errors()).contains("Check the spelling");
  }

  @Test
  void escapesControlAndDirectionCharacters() throws IOException {
    String text = "\u001b\u007f\u009b\u061c\u200e\u200f\u2028\u202e\u2066\n";
    String literal = JsonMapper.shared().writeValueAsString(text);
    String page =
        "{'entries': [{'emails': [], 'data': {%s: %s, 'kept': 'ë👩\u200d💻'}}], 'notIncluded': 0, 'next': null}"
            .formatted(literal, literal);

    CommandRun run = export(it -> it.contains("orders") ? page : respond(it));

    String escaped = "\"\\u001B\\u007F\\u009B\\u061C\\u200E\\u200F\\u2028\\u202E\\u2066\\n\"";
    assertThat(run.output()).contains(escaped + " : " + escaped, "ë👩\u200d💻");
    assertThat(JsonMapper.shared().readTree(run.output()).at("/orders/0/data").get(text).asString())
        .isEqualTo(text);
  }

  private static String respond(String request) {
    if (request.contains("events")) {
      int events = request.split("internal", -1).length - 1;
      return events > 1000
          ? FakeDeployment.BAD_REQUEST
          : "{'outcomes': " + Collections.nCopies(events, "[{'status': 'sent'}]") + "}";
    }
    if (request.contains("requestedEmails")) {
      return "{'entries': [{'event': {'id': 'internal'}}], 'notIncluded': 4, 'next': null}";
    }
    return request.contains("page-2")
        ? "{'entries': [{'orderNumber': '2', 'emails': %s}], 'notIncluded': 2, 'next': null}"
            .formatted(Collections.nCopies(1001, RECEIPT))
        : """
        {'entries': [{'orderNumber': '1', 'emails': [], 'data': ['Zoë ./kabar up 100%', 0.10000000000000000001]}],
         'notIncluded': 1, 'expired': 5, 'next': 'page-2'}
        """;
  }

  private static CommandRun export(UnaryOperator<String> responses) throws IOException {
    try (var services = new FakeDeployment(it -> responses.apply(it).replace('\'', '"'))) {
      return services.kabar("export", "--address", "ani@example.com");
    }
  }
}
