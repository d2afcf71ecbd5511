package id.kabar.notification.content.kinds;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.orderservice.ErasedPayload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class EmailKindsTest {

  private static final GivenContent CONTENT = new GivenContent();

  private static final String TYPE = "id.kabar.OrderPaid.v1";
  private static final String ADDRESS = "budi.santoso@example.com";
  private static final String EVENT =
      """
      {"eventId":"01939c5a-7a3e-7c11-8a52-3f1d2b6c9e01","orderId":"01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02",\
      "customerEmail":"budi.santoso@example.com","totalAmount":15000000,"currency":"IDR",\
      "paidAt":"2026-11-30T10:15:30.123456Z"}\
      """;

  @Test
  void readsWhatOrderServiceWrites() {
    Envelope envelope = read(EVENT);
    assertThat(envelope.eventId()).hasToString("01939c5a-7a3e-7c11-8a52-3f1d2b6c9e01");
    assertThat(envelope.orderId()).hasToString("01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02");
    assertThat(envelope.type()).isEqualTo(TYPE);
    assertThat(envelope.data()).asString(UTF_8).isEqualTo(EVENT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'id-ID'     | id-ID | 'Sari'           | Sari",
        "'zh-Hant'   | zh-Hant | '山田 太郎'     | 山田 太郎",
        "'in English'|       | ' a\\r\\nBcc: x ' | a Bcc: x",
        "''          |       | ' '              |"
      })
  void readsLocaleAndNameLeniently(
      String tag, @Nullable String locale, String given, @Nullable String name) {
    Envelope envelope =
        read(
            EVENT.replaceFirst(
                "\\{",
                Matcher.quoteReplacement(
                    "{\"customerLocale\":\"" + tag + "\",\"customerName\":\"" + given + "\",")));
    var paid = new EventData(EventJson.parse(envelope.data()));
    assertThat(paid.readerLocale())
        .isEqualTo(locale == null ? null : Locale.forLanguageTag(locale));
    assertThat(paid.text("customerName")).isEqualTo(name == null ? "" : name);
  }

  @Test
  void fieldsOfLaterMinorVersionsAreIgnored() {
    String newer = EVENT.replace("{\"eventId\"", "{\"loyalty\":{\"points\":[1,2]},\"eventId\"");
    assertThat(CONTENT.email(read(newer))).isEqualTo(CONTENT.email(read(EVENT)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"id.kabar.EmailRequested.v1", "id.kabar.EmailRequested.v1/other"})
  void readsARequestedEmailWithOrWithoutAnOrder(String type) {
    String request =
        "{\"emailId\":\"01939c5a-7a3e-7c11-8a52-3f1d2b6c9e03\",\"kind\":\"low-stock\",\"key\":\"k\",";
    String ofOrder = EVENT.replace("{", request);
    String standalone = ofOrder.replaceAll("\"(orderId|totalAmount|currency)\":[^,]*,", "");

    Envelope envelope = CONTENT.kinds.read(type, standalone.getBytes(UTF_8));

    assertThat(envelope.type()).isEqualTo("id.kabar.EmailRequested.v1/low-stock");
    assertThat(CONTENT.kinds.nameOf(envelope.type())).isEqualTo("low-stock");
    assertThat(envelope.orderId()).hasToString("01939c5a-7a3e-7c11-8a52-3f1d2b6c9e03");
    assertThat(CONTENT.kinds.read(type, ofOrder.getBytes(UTF_8)).orderId())
        .hasToString("01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02");
    byte[] erased = ErasedPayload.of(envelope.data());
    assertThat(CONTENT.kinds.read(type, erased).type()).isEqualTo(envelope.type());
    assertThat(CONTENT.kinds.read(type, erased).orderId()).isEqualTo(envelope.orderId());
    assertThatExceptionOfType(UnreadableRecord.class)
        .isThrownBy(
            () -> CONTENT.kinds.read(type, ofOrder.replace("low-stock", "a/b").getBytes(UTF_8)))
        .withMessage("kind is not the name of a kind");
  }

  @Test
  void namesAndAddressesInAnyScriptSurvive() {
    assertThat(CONTENT.email(read(EVENT.replace(ADDRESS, "büdi+🎉@exämple.id"))).to())
        .isEqualTo("büdi+🎉@exämple.id");
  }

  static Stream<Arguments> poison() {
    return Stream.of(
        arguments("not a JSON object: line 1, column 1", "hello"),
        arguments("not a JSON object", "{\"eventId\":"),
        arguments("not a JSON object", EVENT + "{}"),
        arguments(
            "not a JSON object",
            EVENT.replace("{\"eventId\"", "{\"currency\":\"USD\",\"eventId\"")),
        arguments("not a JSON object", "{\"a\":" + "[".repeat(10_000) + "]".repeat(10_000) + "}"),
        arguments("not a JSON object", "\"" + "x".repeat(1000) + "\""),
        arguments("not a JSON object", "[" + EVENT + "]"),
        arguments("not a JSON object", "null"),
        arguments("more than 1048576 bytes", "\"" + "x".repeat(1_048_576) + "\""),
        arguments("eventId is missing", EVENT.replace("eventId", "eventID")),
        arguments(
            "eventId is not a UUID", EVENT.replace("01939c5a-7a3e-7c11-8a52-3f1d2b6c9e01", "1")),
        arguments(
            "eventId is not a UUID",
            EVENT.replace("\"01939c5a-7a3e-7c11-8a52-3f1d2b6c9e01\"", "1")),
        arguments("orderId is missing", EVENT.replace("orderId", "order")),
        arguments("customerEmail is missing", EVENT.replace("\"" + ADDRESS + "\"", "null")),
        arguments("customerEmail is not one address", EVENT.replace(ADDRESS, "a@b.id,c@d.id")),
        arguments(
            "customerEmail is not one address", EVENT.replace(ADDRESS, "a@b.id\\r\\nBcc: c@d.id")),
        arguments("customerEmail is not one address", EVENT.replace(ADDRESS, "a\\u0000@b.id")),
        arguments("customerEmail is not one address", EVENT.replace(ADDRESS, "Budi <a@b.id>")),
        arguments(
            "customerEmail is not one address", EVENT.replace(ADDRESS, "a".repeat(250) + "@b.id")),
        arguments("totalAmount is not an integer", EVENT.replace("15000000", "\"15000000\"")),
        arguments("totalAmount is not an integer", EVENT.replace("15000000", "1.5")),
        arguments("totalAmount is out of range", EVENT.replace("15000000", "9".repeat(30))),
        arguments("totalAmount is out of range", EVENT.replace("15000000", "-1")),
        arguments("totalAmount is out of range", EVENT.replace("15000000", "9007199254740992")),
        arguments("currency is not an ISO 4217 code", EVENT.replace("IDR", "ABC")),
        arguments("paidAt is not a time", EVENT.replace("2026-11-30T", "2026-13-30T")),
        arguments("paidAt is out of range", EVENT.replace("2026-11-30T", "0000-11-30T")),
        arguments("paidAt is out of range", EVENT.replace("2026-11-30T", "+10000-11-30T")),
        arguments("paidAt is not in UTC", EVENT.replace("123456Z", "123456+07:00")));
  }

  @ParameterizedTest
  @MethodSource("poison")
  void namesTheErrorWithoutQuotingTheRecord(String reason, String value) {
    assertThatExceptionOfType(UnreadableRecord.class)
        .isThrownBy(() -> read(value))
        .satisfies(
            e -> {
              assertThat(e.reason()).contains(reason);
              assertThat(e.reason().length()).isLessThan(120);
              assertThat(e.reason()).doesNotContain("budi", "hello", "Bcc");
            });
  }

  /** The producer's tests check the same document from the other side. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {          | {"later":true,        | true
          15000000   | 1                     | true
          15000000   | 9007199254740991      | true
          30.123456Z | 30Z                   | true
          30.123456Z | 30.123456789Z         | true
          "eventId"       | "other"          | false
          "orderId"       | "other"          | false
          "customerEmail" | "other"          | false
          "totalAmount"   | "other"          | false
          "currency"      | "other"          | false
          "paidAt"        | "other"          | false
          15000000   | 0                     | true
          15000000        | -1               | false
          15000000   | 1.5                   | false
          15000000   | 9007199254740992      | false
          IDR        | idr                   | false
          30.123456Z | 30+07:00              | false
          budi.      | bu di.                | false
          budi.      | a@b.id,budi.          | false
          01939c5a-7a3e-7c11-8a52-3f1d2b6c9e01 | 1 | false
          """)
  void readerAndSchemaAgree(String part, String other, boolean allowed) throws IOException {
    String event = EVENT.replace(part, other);
    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Files.readString(Path.of("../docs/events/order-paid.v1.json")));
    assertThat(schema.validate(event, InputFormat.JSON).isEmpty()).as(event).isEqualTo(allowed);
    if (allowed) {
      assertThat(read(event)).isNotNull();
    } else {
      assertThatExceptionOfType(UnreadableRecord.class).isThrownBy(() -> read(event));
    }
  }

  @ParameterizedTest
  @NullAndEmptySource
  void nothingIsPoison(byte[] value) {
    assertThatExceptionOfType(UnreadableRecord.class)
        .isThrownBy(() -> CONTENT.kinds.read(TYPE, value));
  }

  @Test
  void anotherEncodingIsPoisonOrReadRightly() {
    assertThat(CONTENT.email(CONTENT.kinds.read(TYPE, EVENT.getBytes(UTF_16))).to())
        .isEqualTo(ADDRESS);
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = " ")
  void namesTheMissingHeaderAndItsValueForAPayment(String type) {
    assertThatExceptionOfType(UnreadableRecord.class)
        .isThrownBy(() -> CONTENT.kinds.read(type, EVENT.getBytes(UTF_8)))
        .withMessage("the header ce_type is missing; for a payment, set it to " + TYPE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"OrderPaid", "id.kabar.OrderPaid.v2", "id.kabar.OrderMoved.v1"})
  void rejectsUnknownTypes(String type) {
    assertThatExceptionOfType(UnreadableRecord.class)
        .isThrownBy(() -> CONTENT.kinds.read(type, EVENT.getBytes(UTF_8)))
        .withMessageContainingAll("is not one of", TYPE);
  }

  @Test
  void readsTheManualsRecordForTheConsoleProducer() throws IOException {
    Matcher record =
        Pattern.compile("'ce_type:(\\S+)' (\\S+)[^']+'(.+?)'")
            .matcher(Files.readString(Path.of("../docs/reference/events.md")));
    assertThat(record.find()).isTrue();

    Envelope envelope = CONTENT.kinds.read(record.group(1), record.group(3).getBytes(UTF_8));

    assertThat(envelope.orderId()).hasToString(record.group(2));
  }

  @Test
  void anEventPrintsWithoutItsAddress() {
    assertThat(read(EVENT).toString()).contains("01939c5a").doesNotContain("budi");
  }

  private Envelope read(String value) {
    return CONTENT.kinds.read(TYPE, value.getBytes(UTF_8));
  }
}
