package id.kabar.notification.content.compose;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.Email;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Bidi;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers in right-to-left text, as the JDK's bidirectional algorithm displays them. */
class NumberOrderTest {

  private static final GivenContent CONTENT = new GivenContent("languages", "ar");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-67754",
        "608 010 167519",
        "+966 50 123 4567",
        "(011) 234-5678",
        "050 - 123 4567",
        "1234 5678 SA 90",
        "123 456 789 DE",
        "12-AB",
        "#1001",
        "2026_17",
        "۱۲۳ ۴۵۶"
      })
  void everyPartShowsANumberAsItWasGiven(String number) {
    Email email =
        CONTENT.email(
            "shipment",
            """
            {'customerLocale': 'ar', 'orderNumber': '%1$s', 'reference': null, 'trackingNumber': '%1$s',
             'data': {'deliveryAddress': ['هاتف & جوال %1$s فقط', '%1$s', '%1$s الرياض']}}
            """
                .formatted(number));

    List<String> lines =
        (email.subject() + "\n" + email.text()).lines().filter(it -> it.contains(number)).toList();
    assertThat(lines)
        .hasSize(6)
        .allSatisfy(
            line -> {
              assertThat(displayed(line, Bidi.DIRECTION_RIGHT_TO_LEFT)).contains(number);
              assertThat(displayed(line, Bidi.DIRECTION_LEFT_TO_RIGHT)).contains(number);
              assertThat(" " + line + " ").as("can be copied").contains(" " + number + " ");
            });
    assertThat(Jsoup.parse(email.html()).body().getElementsContainingOwnText(number))
        .hasSize(5)
        .allMatch(it -> it.is("span[dir=ltr]") && it.text().startsWith(number))
        .allMatch(it -> displayed(it.text(), Bidi.DIRECTION_LEFT_TO_RIGHT).startsWith(number));
  }

  @Test
  void subjectThatStartsWithANumberStaysRightToLeft(@TempDir Path folder) throws IOException {
    var kind = new GivenKind(folder, "subject.txt", "{{data.code}} هو رمزك", "body.txt", "Text");

    String subject = kind.email(Map.of("code", "123 456")).subject();

    assertThat(displayed(subject, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT))
        .containsSubsequence("وه", "123 456");
  }

  @Test
  void noLatinLetterTurnsTheLineWithAnItemsPrices() {
    String order =
        "{'customerLocale': 'ar', 'currency': 'SAR', 'totalAmount': 200, 'items': [{'name': 'تمر', 'quantity': 2, 'unitAmount': 100}]}";

    assertThat(CONTENT.email("receipt", order).text().lines().filter(it -> it.contains("=")))
        .singleElement()
        .matches(line -> !new Bidi(line, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT).baseIsLeftToRight());
  }

  @Test
  void arabicValueInAnEnglishEmailKeepsItsNumber() {
    Email email =
        CONTENT.email("confirmation", "{'data': {'paymentInstructions': 'حساب 608 010 167519'}}");

    assertThat(displayed(email.text(), Bidi.DIRECTION_LEFT_TO_RIGHT)).contains("608 010 167519");
    assertThat(Jsoup.parse(email.html()).select("[dir=ltr]"))
        .map(Element::text)
        .containsExactly("608 010 167519");
  }

  @ParameterizedTest
  @ValueSource(strings = {"123 456 is your code, محمد", "12 34th Street, عمارة 5"})
  void englishLineWithAnArabicWordIsUnchanged(String line, @TempDir Path folder)
      throws IOException {
    Email email =
        new GivenKind(folder, "subject.txt", line, "body.txt", line, "body.html", line).email("{}");

    assertThat(List.of(email.subject(), email.text(), email.html())).containsOnly(line);
  }

  @Test
  void numberThatStartsWithALetterCanBeCopied(@TempDir Path folder) throws IOException {
    var kind = new GivenKind(folder, "body.txt", "طلب {{data.n}}");

    assertThat(kind.email(Map.of("n", "أ-2026-67754")).text()).isEqualTo("طلب أ-2026-67754");
    assertThat(displayed(kind.email(Map.of("n", "و12 34")).text(), Bidi.DIRECTION_RIGHT_TO_LEFT))
        .contains("12 34");
  }

  @Test
  void numberInAnElementOfItsOwnFollowsTheWordBeforeIt(@TempDir Path folder) throws IOException {
    var kind = new GivenKind(folder, "body.html", "<p>رقم <b>{{data.n}}</b></p>");

    assertThat(kind.email(Map.of("n", "12-34")).html())
        .isEqualTo("<p>رقم <b><span dir=\"ltr\">12-34</span></b></p>");
  }

  @Test
  void changesNoLinkNoMarkupAndNoNumberThatIsInOrder(@TempDir Path folder) throws IOException {
    String text =
        "رابط https://s.example/طلب/12-34 و 1,250.50 في 10:15 (5) INV-12-34 و 2 x 5 غرينتش+03:00\n";
    String html =
        "<title>طلب 12-34</title><p dir=rtl title='طلب > 12-34'>طلب &#39;5&#39;<!-- طلب 12-34 -->"
            + text;

    Email email = new GivenKind(folder, "body.txt", text, "body.html", html).email("{}");

    assertThat(email.text()).isEqualTo(text);
    assertThat(email.html()).isEqualTo(html);
  }

  private static String displayed(String text, int direction) {
    var bidi = new Bidi(text, direction);
    byte[] levels = new byte[text.length()];
    IntStream.range(0, levels.length).forEach(i -> levels[i] = (byte) bidi.getLevelAt(i));
    String[] characters = text.split("");
    Bidi.reorderVisually(levels, 0, characters, 0, levels.length);
    return String.join("", characters);
  }
}
