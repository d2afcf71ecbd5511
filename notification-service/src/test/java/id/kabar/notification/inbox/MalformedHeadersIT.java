package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.store.GivenStore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Malformed stored headers concern only their own email, which fails if it has lost its type. */
@Tag("slow")
@Tag("sql")
class MalformedHeadersIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # stored headers                              | type
          {"ce_type": "a"}                              | ''
          "ce_type"                                     | ''
          [["ce_type"], [], null, [1, 2]]               | ''
          [["ce_type", null], [null, "YQ=="]]           | ''
          [["ce_type", "not Base64"]]                   | ''
          [["traceparent", "?"], ["ce_type", "YQ=="]]   | a
          """)
  void claimReturnsTheWholeBatch(String headers, String type) {
    NewEmail malformed = receipt();
    NewEmail neighbor = receipt();
    store.empty();
    store.enqueue(malformed, neighbor);
    store.run("update inbox set headers = ?::json where event_id = ?", headers, id(malformed));

    assertThat(store.claim())
        .extracting(ClaimedEmail::eventId, email -> email.envelope().type())
        .containsExactlyInAnyOrder(
            tuple(id(malformed), type), tuple(id(neighbor), EventTypes.RECEIPT));
  }
}
