package id.kabar.notification.operations.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.orderservice.ErasedPayload;
import id.kabar.support.addresses.StoredAddress;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErasedCustomerTest {

  @ParameterizedTest
  @CsvSource({
    "İpek@example.com, İpek@example.com",
    "İPEK@example.com, İpek@example.com",
    "SAŠA@example.com, saša@example.com",
    "ΟΔΟΣ@example.com, οδος@example.com"
  })
  void removesEveryPersonalFieldWhateverTheCase(String typed, String stored) {
    assertThat(erase(typed, stored))
        .asString(UTF_8)
        .isEqualTo("{\"orderNumber\":\"INV/1\",\"customerEmail\":\"erased@kabar.invalid\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rani@example.com", "šani@example.com", "x=ani@example.com"})
  void keepsCustomersWithSimilarAddresses(String stored) {
    assertThat(erase("ani@example.com", stored)).isNull();
  }

  @Test
  void namesOfAKeptEmailStayDistinct() {
    var customer =
        new ErasedCustomer(new StoredAddress(List.of("ani@example.com")), Set.of(), Set.of());
    String event = "{\"data\":{\"ani@example.com\":\"ani@example.com\",\"Ani@example.com\":2}}";

    assertThat(customer.removeFrom(event.getBytes(UTF_8)))
        .asString(UTF_8)
        .isEqualTo("{\"data\":{\"erased\":\"erased\",\"erased 2\":2}}");
  }

  private static byte[] erase(String typed, String stored) {
    String event =
        """
        {"orderNumber":"INV/1","customerEmail":"%s","customerName":"N","items":[{"name":"Kopi"}],
         "data":{"street":"S"},"reason":"R","carrier":"C","trackingNumber":"T","trackingUrl":"U","custom":"X"}
        """
            .formatted(stored);
    var customer = new ErasedCustomer(new StoredAddress(List.of(typed)), Set.of(), Set.of());
    byte[] payload = event.getBytes(UTF_8);
    return customer.isIn(payload, UUID.randomUUID()) ? ErasedPayload.of(payload) : null;
  }
}
