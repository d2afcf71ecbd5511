package id.kabar.notification.content.templates;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.RenderWarnings;
import java.util.IntSummaryStatistics;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DerivedBodiesTest {

  private static final String SHOP = "https://s.example";

  @Test
  void longDocumentSharesItsCore() throws InterruptedException {
    int otherCores = Runtime.getRuntime().availableProcessors() - 1;
    var occupied = new CountDownLatch(otherCores);
    Queue<String> finished = new ConcurrentLinkedQueue<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < otherCores; i++) {
        threads.execute(
            () -> {
              occupied.countDown();
              while (finished.isEmpty()) {
                Thread.onSpinWait();
              }
            });
      }
      occupied.await();

      threads.execute(
          () -> {
            Thread.startVirtualThread(() -> finished.add("call"));
            try {
              DerivedBodies.textOf("<p>tea".repeat(20_000), false);
            } finally {
              finished.add("document");
            }
          });
    }

    assertThat(finished.peek()).isEqualTo("call");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # text, with ~ for the shop | link             | in version 0.5.0
          See ~/p/café.               | ~/p/café         | ~/p/caf
          ~/p/cafe\u0301              | ~/p/cafe\u0301   | ~/p/cafe
          ~/?q=мой+чай, да            | ~/?q=мой+чай     | ~/?q=
          ~.рф                        | ~.рф             | ~
          https://чай.рф!             | https://чай.рф   | ''
          (~/Tea_(drink))             | ~/Tea_(drink)    | ~/Tea_(drink
          ~/Чай_(сорт)                | ~/Чай_(сорт)     | ~/Чай_
          ~/?a[]                      | ~/?a[]           | ~/?a
          ~/c++                       | ~/c++            | ~/c
          ~/l’été                     | ~/l’été          | ~/l
          See ~/wiki/東京 today        | ~/wiki/東京       | ~/wiki/
          商品：~/コーヒー              | ~/コーヒー         | ~/
          ~/2027年1月.pdf              | ~/2027年1月.pdf   | ~/2027
          (~/a), or                   | ~/a              | ~/a
          ~/a,привет                  | ~/a              | ~/a
          ~/a.Спасибо                 | ~/a              | ~/a
          ~/a’s page                  | ~/a              | ~/a
          ~/a😀                       | ~/a              | ~/a
          ~/help查看                   | ~/help           | ~/help
          访问~/查看                    | ~/               | ~/
          ~/查看。                      | ~/               | ~/
          ~/をご覧ください               | ~/               | ~/
          ~/를 확인                     | ~/               | ~/
          ~店.other.example            | ~                | ~
          """)
  void linkEndsWithItsUrl(String text, String link, String former) {
    assertThat(link(text, false)).isEqualTo(link);
    assertThat(link(text, true)).isEqualTo(former);
  }

  private static String link(String text, boolean former) {
    var html = Jsoup.parse(DerivedBodies.htmlOf(text.replace("~", SHOP), former));
    assertThat(html.text().replace(SHOP, "~")).isEqualTo(text);
    return html.select("a").attr("href").replace(SHOP, "~");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # HTML                                  | text     | in version 0.5.0
          $19<sup>99</sup>                        | $19⁹⁹    | $1999
          <b>19</b><sup><i>99</i> €</sup>1        | 19⁹⁹ €1  | 1999 €1
          10<sup>-3</sup> 1<sub>2</sub>           | 10⁻³ 1₂  | 10-3 12
          $19<sup>.99</sup>                       | $19.99   | $19.99
          $19<sup><b>.</b>99</sup>                | $19.99   | $19.99
          $19.<sup>99</sup>                       | $19.99   | $19.99
          1<sup>st</sup>                          | 1st      | 1st
          <del>$12.00</del>$8.00                  | ~~$12.00~~ $8.00 | $12.00$8.00
          a<s> <b>b</b> </s> c<strike> </strike>  | a ~~b~~ c | a b c
          <i style="text-decoration: line-through"><s>2</s></i>1 | ~~2~~ 1 | 21
          a&nbsp;&zwnj;&nbsp;&zwnj;&#847; &#8199;b | a b     | a \u200c \u200c\u034f \u2007b
          a&zwnj;b&zwj;c                          | a\u200cb\u200dc | a\u200cb\u200dc
          <a href=ab> a<i hidden>x</i><b>b </a>   | ab       | ab
          <a href=ab><img alt=ab></a>             | ab <ab>  | ab <ab>
          """)
  void textReadsAsTheHtmlDoes(String html, String text, String former) {
    assertThat(DerivedBodies.textOf(html, false)).isEqualTo(text + "\n");
    assertThat(DerivedBodies.textOf(html, true)).isEqualTo(former + "\n");
  }

  @Test
  void paragraphBeginsOnTheLineOfItsNumber() {
    assertThat(DerivedBodies.textOf("<ol><li> <p>a<li><li><p>b</ol>", false))
        .isEqualTo("1. a\n\n2.\n3. b\n");
  }

  @Test
  void numbersTheItemsOfAnOrderedList() {
    String html =
        "<ol start=3><li>a<ul><li>b</ul><li>c<ol start=x><li>d</ol><li value=9>e<li>f</ol>";

    assertThat(DerivedBodies.textOf(html, false))
        .isEqualToNormalizingWhitespace("3. a - b 4. c 1. d 9. e 10. f");
    assertThat(DerivedBodies.textOf(html, true))
        .isEqualToNormalizingWhitespace("- a - b - c - d - e - f");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<a href=x>a</a><table><tr><td><a href=y>%s</a><td>b</table>",
        "<ul><li><pre>%s</pre>a  b<li>c</ul>",
        "a<div style='display: none'>%s</div>b",
        "<head><template>%s</template></head>a"
      })
  void portionsYieldTheTextOfTheWholeDocument(String around) {
    String html = around.formatted("word  <b>x</b>".repeat(3_000));

    assertThat(DerivedBodies.textOf(html, false)).isEqualTo(DerivedBodies.textOf(html, true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"x<br>", "x<!---->"})
  void visitsEachNodeOnceAndHoldsOnlyAPortion(String twoNodes) {
    var children = new IntSummaryStatistics();

    VisibleNodes.visit(
        twoNodes.repeat(20_000),
        (node, _) -> children.accept(node.parent().childNodeSize()),
        false);

    assertThat(children.getCount()).as("with the body").isEqualTo(40_001);
    assertThat(children.getMax()).isLessThan(10_000);
  }

  @Test
  void portionsLoseNoTextThatIsMisplacedInATable() {
    String html = "<table><span>" + "<b>x</b>".repeat(5_000) + "</span><tr><td>a</table>";

    assertThat(DerivedBodies.textOf(html, false))
        .isEqualToIgnoringNewLines("x".repeat(5_000) + "a");
  }

  @Test
  void repeatedAttributesEndTheTextWithAWarning() {
    String html = "<p><b title=" + "a".repeat(100_000) + ">" + "<p>x".repeat(1_000);
    var warnings = new RenderWarnings();

    assertThat(warnings.during(() -> DerivedBodies.textOf(html, false))).startsWith("x\n\nx");
    assertThat(warnings.list()).singleElement().asString().startsWith("its derived text ends");
  }
}
