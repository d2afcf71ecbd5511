package id.kabar.notification.content.brands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.content.compose.GivenKind;
import id.kabar.notification.provider.RenderWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Data and templates that differ from what their kind expects. */
class TemplateMistakesTest {

  private static final String EXAMPLE =
      """
      {"code": "1", "pay": "https://s.example", "paid": true, "left": 1,
       "lines": [{"name": "Tea", "amount": 1, "currency": "USD", "gift": false}]}
      """;

  @TempDir Path folder;

  @Test
  void requiredFieldIsNamedButNotQuoted() throws IOException {
    var kind =
        kind("Text", "required.txt", "# needed\r\ncode\r\ndata.pay, paid\n\ndata.lines.name");
    Map<String, Object> valid =
        Map.of("code", 0, "pay", "https://s.example", "paid", false, "lines", List.of());
    assertThat(kind.email(valid).text()).isEqualTo("Text");

    Map.of(
            Map.of("code", " "), "data.code is missing",
            Map.of("code", List.of("hidden")), "data.code has another type",
            Map.of("code", false), "data.code has another type",
            Map.of("pay", "/hidden"), "data.pay is not an HTTP or HTTPS URL",
            Map.of("lines", List.of(Map.of("name", "a"), Map.of("hidden", 1))),
                "data.lines.name is missing")
        .forEach(
            (change, error) -> {
              Map<String, Object> data = new HashMap<>(valid);
              data.putAll(change);
              assertThatExceptionOfType(RenderFailed.class)
                  .isThrownBy(() -> kind.email(data))
                  .withMessageContainingAll(error, "new key")
                  .withMessageNotContaining("hidden")
                  .matches(RenderFailed::isPermanent);
            });
    assertThatThrownBy(() -> kind.email("null")).hasMessageContainingAll("data.code", "data.pay");
  }

  @Test
  void misspelledRequiredFieldStopsNoEmail() throws IOException {
    var kind = kind("Text", "../../id/note/required.txt", "cdoe");

    assertThat(kind.email("{}").text()).isEqualTo("Text");
    assertThat(kind.content.diagnostic.run().toString()).contains("data.cdoe is ignored");
  }

  @Test
  void warnsOfAnOptionalFieldOnlyWhereItLeavesAGap() throws IOException {
    var kind =
        kind(
            "Code {{data.code}}.{{#data.left}}{{.}}{{/data.left}}",
            "body.html",
            "Hi{{#data.pay}}<a href='{{.}}'>{{/data.pay}}");

    assertThat(kind.email(Map.of("otp", "1", "pay", "hidden")).text()).isEqualTo("Code .");
    assertThat(kind.warnings)
        .containsExactly("data.code is missing or empty", "data.pay is not an HTTP or HTTPS URL");
    kind.email(Map.of("code", "1", "pya", "https://s.example"));
    assertThat(kind.warnings).containsExactly("data.pay is missing or empty");
    kind.email(Map.of("code", "1"));
    assertThat(kind.warnings).isEmpty();
  }

  @Test
  void reloadAddsNoWarningToTheEmailThatCausedIt() throws IOException {
    var kind = new GivenKind(folder, "body.txt", "Text");
    Files.writeString(folder.resolve("en/note/body.txt"), "Text {{data.other}}");
    var warnings = new RenderWarnings();

    assertThat(warnings.during(kind.content.diagnostic::run)).hasSize(1);
    assertThat(warnings.list()).isEmpty();
  }

  @Test
  void readsBooleansWhereTheExampleHasThem() throws IOException {
    var kind =
        kind(
            "{{#data.paid}}paid{{/data.paid}}{{^data.paid}}due{{/data.paid}} {{data.paid}} {{#data.left}}{{.}}{{/data.left}}");

    for (Object no : List.of(0, 0.0, "0", "false", "f", "No", false)) {
      assertThat(kind.email(Map.of("paid", no, "left", 0)).text()).isEqualTo("due " + no + " 0");
    }
    assertThat(kind.email(Map.of("paid", 1)).text()).isEqualTo("paid 1 ");
  }

  @Test
  void readsListsWhereTheExampleHasThem() throws IOException {
    var kind = kind("{{#data.lines}}{{name}}={{amount}}{{#gift}}!{{/gift}};{{/data.lines}}");

    Map.of(
            "{'0': {'name': 'a', 'amount': 1, 'gift': 0}, '2': {'name': 'b', 'gift': 1}}",
                "a=1;b=!;",
            "{'c4ca': {'name': 'a'}, 'c81e': {'name': 'b'}}", "a=;b=;",
            "{'name': 'a'}", "a=;",
            "[{}, [], null]", "=;=;=;")
        .forEach(
            (lines, text) ->
                assertThat(kind.email("{\"lines\": " + lines.replace('\'', '"') + "}").text())
                    .isEqualTo(text));
  }

  @Test
  void listThatWasEncodedTwiceHasItsLinesOrNamesItsField() throws IOException {
    var kind = kind("{{#data.lines}}{{name}}{{#gift}}!{{/gift}};{{/data.lines}}{{data.code}}");
    String list = "[{\"name\": \"a\", \"gift\": 0}, {\"name\": \"b\"}]";

    for (Object lines :
        List.of(
            list,
            JsonMapper.shared().writeValueAsString(list),
            "{\"0\": {\"name\": \"a\"}, \"2\": {\"name\": \"b\"}}",
            List.of("{\"name\": \"a\"}", "{\"name\": \"b\"}"))) {
      assertThat(kind.email(Map.of("lines", lines, "code", "[1]")).text()).isEqualTo("a;b;[1]");
    }
    assertThat(kind.email(Map.of("lines", "[]", "code", 1)).text()).isEqualTo("1");
    for (String broken :
        List.of(
            "[{\"name\": \"hidden",
            "a:1:{i:0;s:6:\"hidden\";}",
            "W3sibmFtZSI6ImEifV0=",
            "%5B%7B%22name%22%3A%22hidden%22%7D%5D")) {
      assertThatExceptionOfType(RenderFailed.class)
          .isThrownBy(() -> kind.email(Map.of("lines", broken)))
          .withMessageContainingAll("data.lines", "new key")
          .withMessageNotContaining("hidden")
          .matches(RenderFailed::isPermanent);
    }
    kind.email(Map.of("lines", "none", "code", 1));
    assertThat(kind.warnings).contains("data.lines is text, but example.json has a list");
  }

  @Test
  void textInPlaceOfAListCostsNoEmailThatReadsNoneOfItsFields() throws IOException {
    Map<String, String> data = Map.of("lines", "[see invoice]", "code", "7");

    assertThat(kind("{{data.code}}").email(data).text()).isEqualTo("7");
    assertThat(kind("{{#data.lines}}{{data.code}} {{.}}{{/data.lines}}").email(data).text())
        .isEqualTo("7 [see invoice]");
  }

  @Test
  void elementWithoutACurrencyHasTheOrders() throws IOException {
    var kind =
        kind("{{#data.lines}}{{#amount}}{{#money}}{{amount}}{{/money}}{{/amount}};{{/data.lines}}");

    assertThat(kind.email("{\"lines\": [{\"amount\": 5}, {\"name\": \"a\"}]}").text())
        .isEqualTo("€0.05;;");
    assertThat(kind.warnings).isEmpty();
  }

  @Test
  void examplesTypesCostNoEmail() throws IOException {
    var kind = kind("{{#data.paid}}Thanks{{/data.paid}}");

    assertThat(kind.email(Map.of("paid", 0)).text()).isEqualTo("Thanks");
    assertThat(kind.warnings).singleElement().asString().contains("example.json were not applied");
  }

  @Test
  void amountMayBeAnyWholeNumber() throws IOException {
    var kind = kind("{{#money}}{{data.left}}{{/money}}");

    for (String whole : List.of("4990.0", "4.99e3", "4989.999999999999")) {
      assertThat(kind.email("{\"left\": " + whole + "}").text()).isEqualTo("€49.90");
    }
    for (String other : List.of("49.90", "49.00", "\"49.00\"", "1e999999999")) {
      assertThatThrownBy(() -> kind.email("{\"left\": " + other + "}"))
          .hasMessageContaining("minor units");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          {{#data.a}}A{{else}}B{{/data.a}}                ; true  ; {{^data.paid}}
          {% if data.a %}A{% endif %}                     ; true  ; {{^data.paid}}
          {{ data.a | upcase }}                           ; true  ; no filters
          {{#data.rows}}{{@index}}{{/data.rows}}          ; true  ; {{-index}}
          {{data.rows[0]}}                                ; true  ; {{data.lines.0.name}}
          {{data.rows.length}}                            ; true  ; its size
          {{!-- {{data.a}} --}}                           ; true  ; without tags
          <img src="cid:logo">                            ; true  ; public URL
          <img src=images/logo.png>                       ; true  ; public URL
          <a href="%7B%7Bdata.payUrl%7D%7D">Pay</a>       ; true  ; plain braces
          <a href="http://%7b%7b%20data.a%20%7d%7d">A</a> ; true  ; plain braces
          <img src="%257B%257Bshop.logoUrl%257D%257D">    ; true  ; plain braces
          <a href="http://{{data.payUrl}}">Pay</a>        ; true  ; its own scheme
          <a href="HTTPS://{{{ invoiceUrl }}}">Pay</a>    ; true  ; its own scheme
          <a href="http://{{  data.resetUri  }}">Pay</a>  ; true  ; its own scheme
          <a href="/{{data.pay_href}}">Pay</a>            ; true  ; its own scheme
          <a href="file:///C:/mail/{{data.payUrl}}">A</a> ; true  ; its own scheme
          {{#if data.a}}A{{/if}}                          ; false ; {{^data.paid}}
          {% for r in data.rows %}{{r.name}}{% endfor %}  ; false ; {{#data.lines}}
          {{formatDate data.a}}                           ; false ; no filters
          """)
  void reportsForeignSyntaxWithTheFormThatWorks(String source, boolean loads, String fix)
      throws IOException {
    GivenContent content = new GivenKind(folder, "body.html", "Hi\n" + source).content;

    assertThat(content.diagnostic.run().toString())
        .containsSubsequence("body.html, line 2: ", "is not supported", fix);
    assertThat(content.templates.usableKinds(null).contains("note")).isEqualTo(loads);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          body.htm                      | <p>Hi</p>                      | is not used
          Subject.txt.txt               | Hi                             | is not used
          subject.rtf                   | Hi                             | is not used
          body                          | Hi                             | is not used
          body (1).html                 | Hi                             | is not used
          body.hmtl                     | Hi                             | is not used
          subjet.txt                    | Hi                             | is not used
          subjects.txt                  | Hi                             | is not used
          index.html                    | Hi                             | is not used
          ../label.properties           | total=Sum                      | is not used
          subject.txt                   | <h1>Hi</h1>                    | contains HTML
          example.json.txt              | {}                             | is not used
          ../labels.properties.txt      | total=Sum                      | is not used
          ../../partials/footer.htm     | Bye                            | is not used
          ../../partials/footer.txt.txt | Bye                            | has two extensions
          subject.txt                   | {\\rtf1\\ansi Hi}              | is rich text
          body.html                     | {\\rtf1\\ansi Hi}              | is rich text
          subject.txt                   | <b>Hi</b>                      | contains HTML
          body.txt                      | <!DOCTYPE html><title>Hi       | contains HTML
          """)
  void warnsOfAFileThatAnEditorHasSavedWrongly(String file, String content, String problem)
      throws IOException {
    var kind = new GivenKind(folder, "body.txt", "Text", file, content);

    assertThat(kind.content.diagnostic.run().toString())
        .contains(Path.of(file).getFileName() + " " + problem)
        .doesNotContain("severity=ERROR");
    assertThat(kind.email("{}").text()).isNotBlank();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          body.html     | <a href="https://{{data.domain}}/?q=%7B%22a%22%7D">Open</a>
          body.html     | <a href="https://s.example/{{data.returnUrl}}">Open</a>
          body.txt      | Write to <help@s.example> if 1 < 2
          body.txt.bak  | Old
          body.old.html | Old
          example.png   | Picture
          body.mjml     | <mjml></mjml>
          README.txt    | Notes
          """)
  void doesNotWarnOfAFileThatIsRight(String file, String content) throws IOException {
    var kind = new GivenKind(folder, "body.txt", "Text", file, content);

    assertThat(kind.content.diagnostic.run()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../examples/templates",
        "src/test/resources/released/5c86e2f-templates",
        "src/test/resources/released/20ffe7b-templates",
        "src/test/resources/released/33e5667-templates"
      })
  void shippedTemplatesHaveNoWarning(String templates) {
    assertThat(new GivenContent("templates", templates).diagnostic.run()).hasSize(1);
  }

  @Test
  void derivesTheTextFromTheHtml() throws IOException {
    var kind =
        new GivenKind(
            folder,
            "body.html",
            """
        <title>Title</title><style>p {}</style><div style="display: none">Preheader</div>
        <h1>Hi {{data.name}}</h1><p>One
          line<br>Two <a href="{{data.url}}"><b>Pay</b></a></p><ul><li>A<li>B</ul>
        <table><tr><td>Tea</td> <td>5&nbsp;€</td></tr><tr><td><a href="mailto:a@s.example">a@s.example</a></table>
        """);

    assertThat(kind.email(Map.of("name", "<A&B>", "url", "https://s.example/?a=1&b=2")).text())
        .isEqualTo(
            """
            Hi <A&B>

            One line
            Two Pay <https://s.example/?a=1&b=2>

            - A
            - B

            Tea 5 €
            a@s.example
            """);
  }

  private GivenKind kind(String text, String... files) throws IOException {
    return new GivenKind(
        folder,
        Stream.concat(Stream.of("example.json", EXAMPLE, "body.txt", text), Stream.of(files))
            .toArray(String[]::new));
  }
}
