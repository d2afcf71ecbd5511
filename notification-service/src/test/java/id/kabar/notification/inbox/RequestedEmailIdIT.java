package id.kabar.notification.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.store.GivenStore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The indexes on {@code requested_email_id} have entries from its released definition. */
@Tag("slow")
@Tag("sql")
class RequestedEmailIdIT {

  /** Each byte of a field is replaced or preceded by another, also at the limit of 256 bytes. */
  private static final String COMPARE =
      """
      select distinct case when requested_email_id(payload) is distinct from released then encode(payload, 'escape')
                           when released is null then 'none'
                           else 'same id'
                      end
      from cast('"emailId":"01234567-89ab-cdef-0123-456789abcdef"' as bytea) field,
           unnest(array[0, 207, 208, 209]) indent,
           unnest(array[' ', '"', '-', 'a', 'A', 'g', '\\x00', '\\x5c', '\\xff']::bytea[]) other,
           generate_series(1, 49) place,
           generate_series(0, 1) replaced,
           byteacat(repeat(' ', indent)::bytea, overlay(field placing other from place for replaced) || field) payload,
           cast(substring(encode(substring(payload for 256), 'escape')
                          from '"emailId": ?"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"') as uuid) released
      """;

  @AutoClose private final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  @Test
  void findsWhatTheReleasedDefinitionFinds() {
    assertThat(store.texts(COMPARE)).containsExactlyInAnyOrder("same id", "none");
  }
}
