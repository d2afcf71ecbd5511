package id.kabar.orders.values.customer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import id.kabar.orders.api.InvalidValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmailAddressTest {

  private static final String DOMAIN_OF_189 =
      "a".repeat(63) + "." + "b".repeat(63) + "." + "c".repeat(57) + ".com";

  /** As it was typed, and as mail servers know it where that differs. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a@b.co                               |
          o'brien+invoices@mail.example.co.id  |
          #!$%&'*/=?^_`{|}~@example.com        |
          "ani"@example.com                    |
          "ani..wijaya"@docomo.example         |
          ani.@docomo.example                  | "ani."@docomo.example
          ani@kantor.international             |
          ani@shop.xn--vermgensberatung-pwb    |
          ani@straße.example                   |
          ani@exämple.com                      | ani@xn--exmple-cua.com
          ani@EXÄMPLE.com                      | ani@xn--exmple-cua.com
          阿妮@例子.测试                         | 阿妮@xn--fsqu00a.xn--0zwm56d
          😀@example.com                       |
          """)
  void isOnePlainAddressInAnyScript(String typed, @Nullable String told) {
    EmailAddress address = EmailAddress.read(typed);

    assertThat(address.value()).isEqualTo(typed);
    assertThat(address.forMailServers().value()).isEqualTo(told == null ? typed : told);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Ani.@M\u00fcller.example",
        "\"ani.\"@m\u00fcller.example",
        "ani.@xn--mller-kva.example",
        "ani.@mu\u0308ller.example", // as macOS writes names of files
        "ani.@\uff4d\u00fcller.example" // as Japanese keyboards write it
      })
  void everySpellingOfAMailboxFindsTheOthers(String typed) {
    assertThat(EmailAddress.read(typed).spellings())
        .containsExactlyInAnyOrder(
            "ani.@m\u00fcller.example",
            "\"ani.\"@m\u00fcller.example",
            "ani.@xn--mller-kva.example",
            "\"ani.\"@xn--mller-kva.example");
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "\u00a0", "\u202f", "\t", "\r\n", "\u202a", "\ufeff", "\u200b"})
  void isReadWithoutWhatWasPastedAroundItAndRefusedWithThatInside(String pasted) {
    assertThat(EmailAddress.read(pasted + "ani@example.com" + pasted).value())
        .isEqualTo("ani@example.com");
    assertRefused("ani" + pasted + "x@example.com", "invisible");
    assertRefused("ani@exam" + pasted + "ple.com", "invisible");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\u0000", "\u007f", "\u202e", "\u2028", "\ud83d", "\ude00"})
  void hasNoInvisibleCharacterAndNoHalfOfOne(String character) {
    assertRefused("ani" + character + "@example.com", "invisible");
    assertRefused("ani@exam" + character + "ple.com", "invisible");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          without a name | ani @example.com a@b@example.com <ani@example.com> mailto:ani@example.com
          without a name | ani@example.com,budi@example.com ani@example.com;budi@example.com
          quotes         | a\\b@example.com ani(comment)@example.com a"b@example.com
          quotes         | "ani@example.com ""@example.com "a"b"@example.com
          dot            | .ani@example.com a..ni@example.com
          domain         | ani@ ani@localhost ani@example ani@example..com ani@.example.com
          domain         | ani@example.com. ani@-example.com ani@exam_ple.com
          domain         | ani@[127.0.0.1] ani@127.0.0.1 ani@example。com
          """)
  void isNothingElse(String reason, String addresses) {
    for (String address : addresses.split(" ", -1)) {
      assertRefused(address, reason);
    }
  }

  /** U+1F110 is newer than the JDK's IDNA tables, and its normal form is "(A)". */
  @ParameterizedTest
  @ValueSource(strings = {"ani@é🄐.example", "ani@e🄐.example"})
  void domainThatIsInvalidOnceNormalizedIsRefusedButCanBeSearched(String typed) {
    assertRefused(typed, "domain");
    assertThat(EmailAddress.readStored(typed).spellings()).contains(typed.replace("🄐", "(a)"));
  }

  @Test
  void hasAtMost254BytesWith64BeforeTheAt() {
    String longest = "x".repeat(64) + "@" + DOMAIN_OF_189;
    assertThat(longest).hasSize(254);
    assertThat(EmailAddress.read(longest).value()).isEqualTo(longest);
    assertThat(EmailAddress.read(longest).spellings()).containsExactly(longest);

    assertRefused("x".repeat(64) + "@d" + DOMAIN_OF_189, "254");
    assertRefused("x".repeat(63) + ".@" + DOMAIN_OF_189, "Punycode");
    assertRefused("x".repeat(65) + "@example.com", "64");
    assertRefused("é".repeat(33) + "@example.com", "64");
    assertRefused("x".repeat(1_000_000) + "@example.com", "254");
  }

  @Test
  void showsItselfOnlyWhenAskedByName() {
    assertThat(new EmailAddress("ani@example.com").toString()).doesNotContain("ani");
  }

  private static void assertRefused(String text, String reason) {
    assertThatExceptionOfType(InvalidValue.class)
        .as(text)
        .isThrownBy(() -> EmailAddress.read(text))
        .withMessageContaining(reason);
  }

  @Test
  void quoteInsideTheLocalPartIsPartOfTheMailbox() {
    EmailAddress stored = new EmailAddress("o\"neil@example.com");

    assertThat(stored.isSameMailbox(EmailAddress.read("oneil@example.com"))).isFalse();
  }
}
