package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An erasure finds the rows of an unknown order after the payload with its address has expired. */
interface ExpiredAddressContract extends ShopOutboxSteps {

  @ParameterizedTest
  @CsvSource({
    "payment, %sx@example.com, false",
    "payment, %sX@Example.com, true",
    "order, Ani <%sx@example.com>, false",
    "correction, %sx@example.com, false"
  })
  default void expiredAddressLeadsToTheOrdersOtherRows(
      String type, String typed, boolean formerOnly) {
    insertInvalid(type, "é", typed.formatted(prefix()));
    insertInvalid(type, "B", "budi@example.com");
    expirePayloads();
    insert("shipment", "é", SHIPMENT);
    insert("shipment", "B", SHIPMENT);
    assertThat(api().database().columnsWith(prefix() + "x")).isEmpty();

    erase(kabar(), formerOnly);

    assertThat(column("payload")).containsExactly(null, null, null, json("B", SHIPMENT));
    assertThat(column("status")).containsExactly("done", "failed", "done", "waiting");
    assertThat(ordersWithADigest()).containsExactly(prefix() + "B");
  }

  @ParameterizedTest
  @CsvSource({
    "ani@example.com, false, false, done",
    "ani@example.com, true,  false, done",
    "nobody,          false, false, done",
    "ani@example.com, false, true,  failed",
    "ani@example.com, true,  true,  failed"
  })
  default void expiredPaymentIsClosedByTheErasureOfItsCorrectedAddress(
      String first, boolean correctionHasExpired, boolean formerOnly, String status) {
    insertInvalid("payment", "é", first);
    insertInvalid("payment", "É", "budi@example.com");
    expirePayloads();
    insertInvalid("correction", "é", prefix() + "x@example.com");
    if (correctionHasExpired) {
      expirePayloads();
    }

    erase(kabar(), formerOnly);

    assertThat(column("status")).startsWith(status, "failed");
    reader().housekeeping().prune(connection());
    assertThat(ordersWithADigest().contains(prefix() + "é")).isEqualTo(formerOnly);
  }

  @Test
  default void expiredPaymentOfAnotherAddressStaysFailedWithoutACorrection() {
    insertInvalid("payment", "A", "budi@example.com");
    insertInvalid("refund", "A", "nobody");
    expirePayloads();
    insertInvalid("payment", "A", prefix() + "x@example.com");

    erase(kabar(), false);

    assertThat(column("status")).containsExactly("failed", "done", "done");
  }

  @Test
  default void expiredPaymentOfAnotherAddressStaysFailedDespiteItsOwnCorrection() {
    insertInvalid("payment", "A", "budi@example.com");
    expirePayloads();
    insertInvalid("correction", "A", "budi2@example.com");
    insertInvalid("payment", "A", prefix() + "x@example.com");

    erase(kabar(), false);

    assertThat(column("status")).startsWith("failed").endsWith("done");
  }

  @Test
  default void expiredAddressIsNotCorrectedByAnotherInItsOwnRow() {
    insertInvalid("payment", "A", prefix() + "x@example.com or citra@example.com");
    expirePayloads();
    insert("shipment", "A", SHIPMENT);

    erase(kabar(), true);

    assertThat(column("payload")).containsOnlyNulls();
  }

  @Test
  default void expiredAddressAlsoCoversANewReportWithoutAnAddress() {
    insertInvalid("payment", "A", prefix() + "x@example.com");
    expirePayloads();
    insert("payment", "A", SHIPMENT);

    erase(kabar(), false);

    assertThat(column("payload")).containsOnlyNulls();
  }

  @Test
  default void expiredAddressStaysUntilAPendingErasureIsFinished() {
    insertInvalid("payment", "A", prefix() + "x@example.com");
    expirePayloads();
    insert("shipment", "A", SHIPMENT);
    erase(kabar().as("nobody"), false);
    shop().execute("delete from kabar_outbox where id = 1");
    reader().housekeeping().prune(connection());

    erasures(kabar()).finish(connection());

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(ordersWithADigest()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  default void expiredAddressSparesTheNextCustomerWithItsNumber(boolean recorded) {
    insertInvalid("payment", "A", prefix() + "x@example.com");
    expirePayloads();
    insert("payment", "A", PAID);
    if (recorded) {
      drain();
    }
    insert("shipment", "A", SHIPMENT);

    erase(kabar(), false);
    drain();

    assertThat(recipients("A")).containsExactly("ani", "ani");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  default void expiredAddressThatWasCorrectedIsOnlyAFormerOne(boolean correctionHasExpired) {
    insertInvalid("payment", "A", prefix() + "x@example.com");
    expirePayloads();
    insertInvalid("correction", "A", "budi@example.com");
    if (correctionHasExpired) {
      expirePayloads();
    }
    insert("shipment", "A", SHIPMENT);

    erase(kabar(), true);

    assertThat(column("payload")).endsWith(json("A", SHIPMENT));
  }

  @ParameterizedTest
  @CsvSource({"budi@example.com, waiting", "%sx@example.com, done", "nobody, done"})
  default void expiredAddressYieldsOnlyToAnotherCustomersExpiredReport(
      String other, String status) {
    insertInvalid("payment", "A", prefix() + "x@example.com");
    insertInvalid("payment", "A", other.replace("%s", prefix()));
    expirePayloads();
    insert("shipment", "A", SHIPMENT);

    erase(kabar(), false);

    assertThat(column("status")).endsWith(status);
  }

  @Test
  default void expiredAddressYieldsToTheNewPayloadOfItsRow() {
    insertInvalid("correction", "mistyped", prefix() + "x@example.com");
    expirePayloads();
    outbox().retry(1, json("A", correctionTo(prefix() + "x")));
    insert("shipment", "mistyped", SHIPMENT);

    erase(kabar(), false);

    assertThat(column("payload")).containsExactly(null, json("mistyped", SHIPMENT));
  }

  @Test
  default void expiredAddressIsKeptOnlyWhileItsRowIsFailedAndItsOrderUnknown() {
    insertDone("payment", "known", PAID);
    for (String order : List.of("dismissed", "deleted", "arrived", "known", "failed")) {
      insertInvalid("payment", order, "ani@example.com");
    }
    expirePayloads();
    assertThat(ordersWithADigest()).hasSize(4);

    outbox().dismiss(2);
    shop().execute("delete from kabar_outbox where id = 3");
    insertDone("payment", "arrived", PAID);
    reader().housekeeping().prune(connection());

    assertThat(ordersWithADigest()).containsExactly(prefix() + "failed");
  }

  private void insertInvalid(String type, String order, String address) {
    insert(type, order, PAID.replace("100", "-1").replace("ani@example.com", address));
    assertThat(drain()).endsWith("failed");
  }

  private void expirePayloads() {
    shop().execute("update kabar_outbox set processed_at = '2020-01-01' where status = 'failed'");
    reader().housekeeping().prune(connection());
    assertThat(shop().texts("select payload from kabar_outbox where status = 'failed'"))
        .containsOnlyNulls();
  }

  private List<String> ordersWithADigest() {
    return api()
        .sql()
        .queryForList(
            "select order_number from expired_address where starts_with(order_number, ?)",
            String.class,
            prefix());
  }
}
