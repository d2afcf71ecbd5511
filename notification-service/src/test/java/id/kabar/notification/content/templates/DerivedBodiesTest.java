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
              DerivedBodies.textOf("<p>tea".repeat(20_000));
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
          # text, with ~ for the shop | link
          See ~/p/café.               | ~/p/café
          ~/p/cafe\u0301              | ~/p/cafe\u0301
          ~/?q=мой+чай, да            | ~/?q=мой+чай
          ~.рф                        | ~.рф
          https://чай.рф!             | https://чай.рф
          (~/Tea_(drink))             | ~/Tea_(drink)
          ~/Чай_(сорт)                | ~/Чай_(сорт)
          ~/?a[]                      | ~/?a[]
          ~/c++                       | ~/c++
          ~/l’été                     | ~/l’été
          See ~/wiki/東京 today        | ~/wiki/東京
          商品：~/コーヒー              | ~/コーヒー
          ~/2027年1月.pdf              | ~/2027年1月.pdf
          (~/a), or                   | ~/a
          ~/a,привет                  | ~/a
          ~/a.Спасибо                 | ~/a
          ~/a’s page                  | ~/a
          ~/a😀                       | ~/a
          ~/help查看                   | ~/help
          访问~/查看                    | ~/
          ~/查看。                      | ~/
          ~/をご覧ください               | ~/
          ~/를 확인                     | ~/
          ~店.other.example            | ~
          """)
  void linkEndsWithItsUrl(String text, String link) {
    var html = Jsoup.parse(DerivedBodies.htmlOf(text.replace("~", SHOP)));

    assertThat(html.text().replace(SHOP, "~")).isEqualTo(text);
    assertThat(html.select("a").attr("href").replace(SHOP, "~")).isEqualTo(link);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # HTML                                  | text
          $19<sup>99</sup>                        | $19⁹⁹
          <b>19</b><sup><i>99</i> €</sup>1        | 19⁹⁹ €1
          10<sup>-3</sup> 1<sub>2</sub>           | 10⁻³ 1₂
          $19<sup>.99</sup>                       | $19.99
          $19<sup><b>.</b>99</sup>                | $19.99
          $19.<sup>99</sup>                       | $19.99
          1<sup>st</sup>                          | 1st
          <del>$12.00</del>$8.00                  | ~~$12.00~~ $8.00
          a<s> <b>b</b> </s> c<strike> </strike>  | a ~~b~~ c
          <i style="text-decoration: line-through"><s>2</s></i>1 | ~~2~~ 1
          a&nbsp;&zwnj;&nbsp;&zwnj;&#847; &#8199;b | a b
          a&zwnj;b&zwj;c                          | a\u200cb\u200dc
          <a href=ab> a<i hidden>x</i><b>b </a>   | ab
          <a href=ab><img alt=ab></a>             | ab <ab>
          """)
  void textReadsAsTheHtmlDoes(String html, String text) {
    assertThat(DerivedBodies.textOf(html)).isEqualTo(text + "\n");
  }

  @Test
  void paragraphBeginsOnTheLineOfItsNumber() {
    assertThat(DerivedBodies.textOf("<ol><li> <p>a<li><li><p>b</ol>"))
        .isEqualTo("1. a\n\n2.\n3. b\n");
  }

  @Test
  void numbersTheItemsOfAnOrderedList() {
    String html =
        "<ol start=3><li>a<ul><li>b</ul><li>c<ol start=x><li>d</ol><li value=9>e<li>f</ol>";

    assertThat(DerivedBodies.textOf(html))
        .isEqualToNormalizingWhitespace("3. a - b 4. c 1. d 9. e 10. f");
  }

  @ParameterizedTest
  @CsvSource({
    "<a href=x>a</a><table><tr><td><a href=y>%s</a><td>b</table>, word x",
    "<ul><li><pre>%s</pre>a  b<li>c</ul>,                         word  x",
    "a<div style='display: none'>%s</div>b,                       hidden",
    "<head><template>%s</template></head>a,                       hidden"
  })
  void portionsYieldTheSameTextAsAShortDocument(String around, String repeatedText) {
    String ofOnePortion = DerivedBodies.textOf(around.formatted("§"));

    assertThat(DerivedBodies.textOf(around.formatted("word  <b>x</b>".repeat(3_000))))
        .isEqualTo(ofOnePortion.replace("§", repeatedText.repeat(3_000)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"x<br>", "x<!---->"})
  void visitsEachNodeOnceAndHoldsOnlyAPortion(String twoNodes) {
    var children = new IntSummaryStatistics();

    VisibleNodes.visit(
        twoNodes.repeat(20_000), (node, _) -> children.accept(node.parent().childNodeSize()));

    assertThat(children.getCount()).as("with the body").isEqualTo(40_001);
    assertThat(children.getMax()).isLessThan(10_000);
  }

  @Test
  void portionsLoseNoTextThatIsMisplacedInATable() {
    String html = "<table><span>" + "<b>x</b>".repeat(5_000) + "</span><tr><td>a</table>";

    assertThat(DerivedBodies.textOf(html)).isEqualToIgnoringNewLines("x".repeat(5_000) + "a");
  }

  @Test
  void repeatedAttributesEndTheTextWithAWarning() {
    String html = "<p><b title=" + "a".repeat(100_000) + ">" + "<p>x".repeat(1_000);
    var warnings = new RenderWarnings();

    assertThat(warnings.during(() -> DerivedBodies.textOf(html))).startsWith("x\n\nx");
    assertThat(warnings.list()).singleElement().asString().startsWith("its derived text ends");
  }
}
