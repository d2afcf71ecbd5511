package id.kabar.orders.shopoutbox.erasure;

import static id.kabar.orders.email.GivenMessages.mime;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.api.JsonBodies;
import id.kabar.orders.shopoutbox.table.Payload;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class PayloadAddressesTest {

  private static final int LIMIT = 1_000_000;
  private static final EmailAddress ANI = new EmailAddress("ani@example.com");
  private static final EmailAddress BUDI = new EmailAddress("budi@example.com");
  private static final EmailAddress CITRA = new EmailAddress("citra@example.com");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"a\": \"@media \\u003cani\\u0040example.com\\u003e\"}",
        "{\"a\": \"\\u000aani@example.com\\n\"",
        "{\"a\": \"https:\\/\\/shop.example\\/?u=ani%40example.com&b\"}"
      })
  void findsAnAddressInAnyEncodingAndAtAnyPosition(String json) {
    for (int padding = 16_330; padding < 16_390; padding++) { // across two pieces and two parts
      List<EmailAddress> found = new ArrayList<>();

      addresses(" ".repeat(padding) + json, 16_384).forEach(found::add);

      assertThat(found).containsExactly(ANI);
    }
  }

  @Test
  void replacementKeepsIdentifiersOtherTextAndEarlierDigests() {
    String text = "注文\\\\u0041\\u0022".repeat(5_000);
    String json =
        """
        {"reference": "ani@example.com", "orderNumber": 12 , "customerEmail":"Ani\\u0040example.com",
         "data": {"note": "%s ani@example.com", "to": "rani@example.com"}, "amount": 1.10}"""
            .formatted(text);

    String once = replace(json, ANI, BUDI).orElseThrow();
    JsonNode twice = JsonMapper.shared().readTree(replace(once, BUDI, CITRA).orElseThrow());

    assertThat(once).isASCII().endsWith("1.10}");
    assertThat(twice.get("reference").asString()).isEqualTo(ANI.value());
    assertThat(twice.get("orderNumber").asInt()).isEqualTo(12);
    assertThat(twice.get("customerEmail").asString()).isEqualTo(CITRA.value());
    assertThat(twice.at("/data/note").asString())
        .isEqualTo("注文\\u0041\"".repeat(5_000) + " erased");
    assertThat(twice.at("/data/to").asString()).isEqualTo("rani@example.com");
    assertThat(twice.get(JsonBodies.ERASED_ADDRESSES).valueStream().map(JsonNode::asString))
        .containsExactly(erased(ANI).stored(), erased(BUDI).stored());
  }

  @Test
  void namesStayDistinctAcrossTwoErasures() {
    String json =
        """
        {"orderNumber": 1, "data": {"é ani@example.com": 1, "é Ani\\u0040example.com": 2, "é budi@example.com": 3}}""";

    String twice = replace(replace(json, ANI, BUDI).orElseThrow(), BUDI, CITRA).orElseThrow();

    assertThat(JsonMapper.shared().readTree(twice).get("data"))
        .hasToString("{\"é erased\":1,\"é erased 2\":2,\"é erased 3\":3}");
  }

  @Test
  void messageToStaffKeepsItsRecipientAndGetsTheCurrentCustomer() {
    String json = "{\"to\": \"stock@example.com\", \"customerEmail\": \"ani@example.com\"}";

    assertThat(replace(json, ANI, BUDI)).contains(json.replace("ani@", "budi@"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, LIMIT / 2, LIMIT})
  void copyOfAnySizeIsAboutTheCustomerInItsToHeaderUnlessAFieldNamesOne(int size) {
    String json =
        "{\"data\": {\"mime\": 1}, "
            + mime("To: Ani <ani@example.com>\n\n" + "?".repeat(size))
            + ", \"to\": \"budi@example.com\"%s}";

    assertThat(addresses(json.formatted(""), LIMIT).persons()).containsExactly(BUDI, ANI);
    assertThat(addresses(json.formatted(", malformed"), LIMIT).persons()).containsExactly(ANI);
    assertThat(addresses(json.formatted(", \"orderNumber\": 1"), LIMIT).persons())
        .containsExactly(BUDI);
    assertThat(
            addresses(json.formatted(", \"customerEmail\": \"citra@example.com\""), LIMIT)
                .persons())
        .containsExactly(BUDI, CITRA);
  }

  @Test
  void readdressedMessageDoesNotBecomeACopyAboutItsFormerRecipient() {
    String json = "{\"to\": \"ani@example.com\", " + mime("To: ani@example.com") + "}";

    assertThat(addresses(replace(json, ANI, BUDI).orElseThrow(), LIMIT).persons())
        .containsOnly(BUDI);
  }

  @Test
  void payloadThatNoReportCouldHaveIsNotRewritten() {
    assertThat(replace("a".repeat(LIMIT), ANI, BUDI)).isEmpty();
    assertThat(replace("é,".repeat(LIMIT / 4), ANI, BUDI)).isEmpty();
  }

  private static Optional<String> replace(String json, EmailAddress former, EmailAddress current) {
    return addresses(json, LIMIT).replace(former, current, erased(former));
  }

  private static ErasedAddress erased(EmailAddress address) {
    return ErasedAddress.of(address, "salt", List.of());
  }

  private static PayloadAddresses addresses(String json, int partBytes) {
    byte[] all = json.getBytes(UTF_8);
    IntFunction<byte[]> part =
        offset -> Arrays.copyOfRange(all, offset, Math.min(all.length, offset + partBytes));
    return new PayloadAddresses(new Payload(part.apply(0), all.length, partBytes, part));
  }
}
