package id.kabar.notification.content.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.provider.Email;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.web.util.UriUtils;

/** Links that templates build from values, in body.txt, in its HTML form and in body.html. */
class LinksTest {

  /** A template, its two values and the link. */
  private static final String LINKS =
      """
      {{url}}{{path}}                       | https://s.example        | /account?tab=a&b=c#d  | https://s.example/account?tab=a&b=c#d
      {{url}}{{path}}                       | https://s.example/de/    | /my orders/ü          | https://s.example/de/my%20orders/%C3%BC
      {{url}}{{x}}                          | https://s.example/de     | /account/orders       | https://s.example/de/account/orders
      {{url}}{{x}}                          | https://s.example        | .other.example        | https://s.example/.other.example
      {{url}}{{x}}                          | https://s.example/o/     | INV/42                | https://s.example/o/INV%2F42
      {{url}}{{x}}                          | https://s.example/o/     | #1001                 | https://s.example/o/%231001
      {{url}}{{x}}                          | https://s.example/o/     | /Ab+cdefghijklmnop=   | https://s.example/o/%2FAb%2Bcdefghijklmnop%3D
      {{url}}{{x}}                          | https://s.example/?t=    | /a+b                  | https://s.example/?t=%2Fa%2Bb
      {{url}}/{{path}}                      | https://s.example/       | a/b                   | https://s.example/a/b
      {{url}}/{{x}}                         | https://müller.example   | products/tea          | https://müller.example/products/tea
      {{url}}/{{token}}                     | https://s.example/r      | /ab/cd                | https://s.example/r/%2Fab%2Fcd
      {{url}}{{x}}                          | https://s.example/?a=1   | &from=email           | https://s.example/?a=1&from=email
      https://www{{domain}}/a               | -                        | .s.example            | https://www.s.example/a
      {{url}}/{{x}}                         | https://s.example        | login.php?a=rp&key=K  | https://s.example/login.php?a=rp&key=K
      {{url}}/{{x}}                         | https://s.example        | 2026/12/a.pdf         | https://s.example/2026/12/a.pdf
      {{url}}/{{x}}                         | https://s.example        | ab/Cdefghijklmnop=    | https://s.example/ab%2FCdefghijklmnop%3D
      {{url}}?{{x}}                         | https://s.example/r      | a=1&b=2               | https://s.example/r?a=1&b=2
      {{url}}{{path}}                       | https://s.example        | /#!/reset             | https://s.example/#!/reset
      {{url}}:{{x}}/a                       | https://s.example        | 8443                  | https://s.example:8443/a
      {{#url}}{{.}}{{/url}}{{path}}         | https://s.example        | /a                    | https://s.example/a
      {{url}}?code={{x}}                    | https://s.example/r      | a+b==                 | https://s.example/r?code=a%2Bb%3D%3D
      {{url}}?code={{x}}                    | https://s.example/r      | a%2Bb%3D%3D           | https://s.example/r?code=a%2Bb%3D%3D
      {{url}}?code={{x}}                    | https://s.example/r      | 10%                   | https://s.example/r?code=10%25
      {{url}}?code={{x}}                    | https://s.example/r      | ab.                   | https://s.example/r?code=ab.
      {{url}}?code={{x}}                    | https://s.example/?p=7   | a&b                   | https://s.example/?p=7&code=a%26b
      {{url}}?t=1:{{x}}                     | https://s.example/r      | a+b                   | https://s.example/r?t=1:a%2Bb
      {{url}}?{{query}}                     | https://s.example/r      | a=1&b=2               | https://s.example/r?a=1&b=2
      {{url}}?q={{query}}                   | https://s.example/r      | a=1&b=2               | https://s.example/r?q=a%3D1%26b%3D2
      https://s.example{{path}}             | -                        | /a/b                  | https://s.example/a/b
      https://s.example/?next={{url}}       | https://s.example/a%20b  | -                     | https://s.example/?next=https%3A%2F%2Fs.example%2Fa%2520b
      https://{{x}}/a                       | -                        | s.example:8443        | https://s.example:8443/a
      https://{{x}}.s.example/a             | -                        | other.example/        | https://other.example%2F.s.example/a
      {{x}}://{{url}}/a                     | s.example                | https                 | https://s.example/a
      {{x}}://{{url}}/a                     | s.example:8080           | http:                 | http://s.example:8080/a
      {{x}}//{{url}}/a                      | s.example                | https:                | https://s.example/a
      {{none}}://{{domain}}/a               | -                        | s.example             | https://s.example/a
      http{{none}}://{{domain}}/a           | -                        | s.example             | http://s.example/a
      https://shop{{x}}.s.example/a         | -                        | 2                     | https://shop2.s.example/a
      """;

  @TempDir Path folder;

  @Test
  void buildsTheSameLinkInEveryPart() throws IOException {
    List<String[]> cases = LINKS.lines().map(line -> line.split(" *\\| *", -1)).toList();
    var parts = parts(cases.stream().map(each -> each[0]).toList());

    for (int i = 0; i < cases.size(); i++) {
      String[] given = cases.get(i);
      assertThat(parts.links(i, given[1], given[2]))
          .as(String.join(" ", given))
          .containsOnly(given[3]);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "{{url}}/help/{{x}},            returns/eu,          returns/eu",
    "{{url}}/help/{{x}},            a.pdf?sig=abc&exp=1, a.pdf?sig=abc&exp=1",
    "https://s.example/help/{{x}},  returns/eu,          returns/eu",
    "{{url}}/help/{{token}},        returns/eu,          returns%2Feu",
    "{{url}}/help/{{x}},            INV/42,              INV%2F42",
    "{{url}}/help/{{x}},            ab/Cdefghijklmnop=,  ab%2FCdefghijklmnop%3D",
    "{{url}}/help/?a=/{{x}},        returns/eu,          ?a=/returns%2Feu"
  })
  void onlyInTextARelativePathKeepsItsFormAfterAnySegment(
      String template, String value, String inText) throws IOException {
    List<String> links = parts(List.of(template)).links(0, "https://s.example", value);

    assertThat(List.of(links.getFirst(), links.getLast()))
        .containsOnly("https://s.example/help/" + inText);
    assertThat(links.get(1)).as("in body.html").endsWith(UriUtils.encode(value, UTF_8));
  }

  @Test
  void noTextChangesTheHostAndEveryTokenSurvives() throws IOException {
    List<String> templates =
        List.of(
            "{{url}}?t={{x}}",
            "{{url}}{{x}}",
            "{{url}}{{path}}{{x}}",
            "{{url}}/{{path}}",
            "{{url}}{{none}}{{query}}",
            "https://s.example{{path}}");
    List<String> pieces =
        List.of(
            "/",
            "//",
            "\\",
            "@",
            ".",
            ":",
            "?",
            "#",
            "&",
            "=",
            "+",
            "%",
            " ",
            "\n",
            "\"",
            "'",
            "<",
            "`",
            "。",
            "ü",
            "请",
            "😀",
            "-",
            "other.example",
            "https://",
            "\1");
    var parts = parts(templates);
    var random = new Random(1);

    for (int run = 0; run < 300; run++) {
      String text =
          random
              .ints(1 + random.nextInt(5), 0, pieces.size())
              .mapToObj(pieces::get)
              .collect(joining());
      for (int i = 0; i < templates.size(); i++) {
        assertThat(parts.links(i, "https://s.example", text))
            .as("%s with %s", templates.get(i), text)
            .allMatch(link -> link.matches("https://s\\.example([/?#][!#-&(-;=?-Z_a-z~]*)?"));
      }
      for (String token : List.of(text, UriUtils.encode(text, UTF_8))) {
        assertThat(parts.links(0, "https://s.example", token))
            .map(link -> URLDecoder.decode(URI.create(link).getRawQuery(), UTF_8))
            .containsOnly("t=" + text);
      }
    }
  }

  @Test
  void noTextStandsInForAMissingBase() throws IOException {
    var kind =
        new GivenKind(
            folder,
            "body.html",
            "<a href='{{data.url}}{{data.path}}'></a><a href={{data.url}}/{{data.path}}></a>");

    assertThat(hrefs(kind.email(Map.of("path", "//other.example"))))
        .containsExactly("%2F%2Fother.example", "/%2F%2Fother.example");
    assertThat(kind.warnings).containsExactly("data.url is missing or empty");
  }

  @Test
  void linkWithAnotherSchemeIsADeadLetter() throws IOException {
    var kind =
        new GivenKind(folder, "body.html", "<a href='{{data.scheme}}://{{data.host}}/a'>Open</a>");

    assertThatExceptionOfType(RenderFailed.class)
        .isThrownBy(() -> kind.email(Map.of("scheme", "javascript", "host", "s.example")))
        .withMessageContainingAll("en/note/body.html", "http or https")
        .matches(RenderFailed::isPermanent);
  }

  @ParameterizedTest
  @CsvSource({
    "body.html, <a href=\"{{data.scheme}}://{{data.host}}/account\">Open</a>",
    "body.html, <a href=\"https://{{data.host}}{{data.path}}\">Open</a>",
    "body.txt, Open {{data.scheme}}://{{data.host}}/account now",
    "body.html, <a href=\"https://{{data.host}}/{{data.path}}\">Open</a>",
    "body.txt, Open https://{{data.host}}{{data.path}}"
  })
  void linkWithoutItsHostIsADeadLetter(String file, String template) throws IOException {
    var kind = new GivenKind(folder, file, template);

    assertThatExceptionOfType(RenderFailed.class)
        .isThrownBy(() -> kind.email(Map.of("path", "//other.example")))
        .withMessageContainingAll("en/note/", "host")
        .matches(RenderFailed::isPermanent);
  }

  @Test
  void customersTextMayResembleALinkWithoutAHost() throws IOException {
    var kind = new GivenKind(folder, "body.txt", "{{data.note}}");

    assertThat(kind.email(Map.of("note", "https:///a")).text()).isEqualTo("https:///a");
  }

  @Test
  void linkEndsWithItsValueInASentenceWithoutSpaces() throws IOException {
    var kind =
        new GivenKind(
            folder,
            "body.txt",
            "请点击{{data.url}}完成订单{{data.n}}，或{{data.mapUrl}}。访问https://s.example/help查看A1，https://s.example/商品/{{data.n}}を開く2");

    Email email =
        kind.email(
            Map.of("url", "https://s.example/r/", "mapUrl", "https://s.example/a店", "n", "A/1"));

    assertThat(hrefs(email))
        .containsExactly(
            "https://s.example/r/",
            "https://s.example/a%E5%BA%97",
            "https://s.example/help",
            "https://s.example/商品/A%2F1");
    assertThat(email.html()).contains("</a>完成订单A/1，");
    assertThat(email.text()).startsWith("请点击https://s.example/r/ 完成订单A/1，或https://s.example/a店 。");
  }

  @Test
  void linkAlsoEndsBeforeAsciiPunctuationInSuchASentence() throws IOException {
    var kind =
        new GivenKind(
            folder, "body.txt", "{{data.url}},链接10分钟({{data.url}})を24時間https://s.example/r,链接10");

    assertThat(hrefs(kind.email(Map.of("url", "https://s.example/r"))))
        .hasSize(3)
        .containsOnly("https://s.example/r");
  }

  @Test
  void examplesOfTheManualHaveTheirResults() throws IOException {
    var row =
        Pattern.compile("`([^`]*\\{\\{data\\.(\\w+)}}[^`]*)` \\| `([^`]+)` \\| `(https:[^`]+)`");
    List<MatchResult> rows =
        row.matcher(Files.readString(Path.of("../docs/reference/templates.md"))).results().toList();

    assertThat(rows).hasSizeGreaterThan(5);
    for (MatchResult example : rows) {
      String file = example.group(1).startsWith("<a") ? "body.html" : "body.txt";
      var kind = new GivenKind(folder.resolve("row" + example.start()), file, example.group(1));

      assertThat(hrefs(kind.email(Map.of(example.group(2), example.group(3)))))
          .containsExactly(example.group(4));
    }
  }

  @Test
  void derivesTheMissingPartOfAKind() throws IOException {
    var text = new GivenKind(folder.resolve("text"), "body.txt", "https://s.example/café");
    var html = new GivenKind(folder.resolve("html"), "body.html", "$19<sup>99</sup>");

    assertThat(hrefs(text.email("{}"))).containsExactly("https://s.example/café");
    assertThat(html.email("{}").text()).startsWith("$19⁹⁹");
  }

  @Test
  void keepsTheTextAroundALink() throws IOException {
    var kind =
        new GivenKind(
            folder,
            "body.txt",
            "Seen {{data.url}}? ({{data.url}}) {{data.n}}/{{data.n}}\n  {{>line}}\n",
            "../partials/line.txt",
            "{{data.n}}\n{{data.n}} x\n");

    assertThat(kind.email(Map.of("url", "https://s.example/?a=1", "n", "a b")).text())
        .isEqualTo(
            "Seen https://s.example/?a=1? (https://s.example/?a=1) a b/a b\n  a b\n  a b x\n");
  }

  private record Parts(GivenKind text, GivenKind html) {

    List<String> links(int template, String url, String value) {
      var data =
          Map.of(
              "t" + template,
              Map.of(
                  "url", url, "path", value, "query", value, "x", value, "token", value, "domain",
                  value));
      Email email = text.email(data);
      List<String> links = new ArrayList<>(hrefs(email));
      links.addAll(hrefs(html.email(data)));
      links.add(email.text().split("\\s", -1)[0]);
      assertThat(links).as("%s", data).hasSize(3);
      return links;
    }
  }

  private Parts parts(List<String> templates) throws IOException {
    var text = new StringBuilder();
    var html = new StringBuilder();
    for (int i = 0; i < templates.size(); i++) {
      text.append("{{#data.t%1$s}}%2$s {{/data.t%1$s}}".formatted(i, templates.get(i)));
      html.append(
          "{{#data.t%1$s}}<a href=\"%2$s\">Open</a>{{/data.t%1$s}}".formatted(i, templates.get(i)));
    }
    return new Parts(
        new GivenKind(folder.resolve("text"), "body.txt", text.toString()),
        new GivenKind(folder.resolve("html"), "body.html", html.toString()));
  }

  private static List<String> hrefs(Email email) {
    return Jsoup.parse(email.html()).select("a").eachAttr("href");
  }
}
