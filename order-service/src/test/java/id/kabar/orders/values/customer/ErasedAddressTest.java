package id.kabar.orders.values.customer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.support.digest.Sha256;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErasedAddressTest {

  /** Released versions have stored these digests. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Ani@Example.com           | ani@example.com
          "ani"@example.com         | ani@example.com
          ani.@example.com          | ani.@example.com
          o"neil@example.com        | o"neil@example.com
          ZOË@Bücher.example        | zoë@xn--bcher-kva.example
          ani@xn--bcher-kva.example | ani@xn--bcher-kva.example
          ani@straße.example        | ani@straße.example
          """)
  void digestIsOfTheNormalizedMailboxAlsoAsAnEventSpellsIt(String typed, String mailbox) {
    EmailAddress address = EmailAddress.readStored(typed);

    assertThat(List.of(address, address.forMailServers()))
        .map(it -> ErasedAddress.of(it, "salt", List.of()).digest())
        .containsOnly(Sha256.hex(("salt\n" + mailbox).getBytes(UTF_8)));
  }
}
