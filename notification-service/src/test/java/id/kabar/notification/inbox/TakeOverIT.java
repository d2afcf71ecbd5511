package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.store.GivenStore;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A claim, the end of the hold and an operator's discard agree on whose email it is. */
@Tag("slow")
@Tag("sql")
class TakeOverIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final NewEmail email = receipt();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # ledger | claim ends in | marked | taken over | discarded | unknown attempts
                   |               | false  | true       | true      | 0
          UNSENT   |               | false  | true       | true      | 0
          SENDING  | 1 hour        | false  | false      | true      | 0
          SENDING  | 1 hour        | true   | false      | false     | 0
          SENDING  | -1 second     | false  | true       | true      | 0
          SENDING  | -1 second     | true   | true       | true      | 1
          # claimed before the clock was set back
          SENDING  | 3 hours       | true   | true       | true      | 1
          ERASED   |               | false  | false      | false     | 0
          """)
  void onlyAnUnfinishedEmailWithoutALiveClaimIsTakenOver(
      String state,
      String endsIn,
      boolean marked,
      boolean takenOver,
      boolean discarded,
      int unknownAttempts) {
    record Transition(String name, BooleanSupplier run, boolean expected) {}
    for (Transition transition :
        new Transition[] {
          new Transition("claim", () -> !store.claim().isEmpty(), takenOver),
          new Transition("expiry", store.outageHold::deadLetterWaiting, takenOver),
          new Transition(
              "discard",
              () ->
                  store.waiting.discard(id(email), "operator", "test") == DiscardOutcome.DISCARDED,
              discarded)
        }) {
      givenWaitingEmail(state, endsIn, marked);

      assertThat(transition.run().getAsBoolean())
          .as(transition.name())
          .isEqualTo(transition.expected());
      assertThat(store.texts("select cause from attempt where outcome_unknown"))
          .as(transition.name())
          .hasSize(unknownAttempts);
    }
  }

  private void givenWaitingEmail(String state, String endsIn, boolean marked) {
    store.empty();
    store.enqueue(email);
    if (state != null) {
      store.run(
          """
          insert into processed_event
              (event_id, order_id, type, state, attempts, owner, claim_expires_at, unsent_claim, unknown_since)
          select event_id, order_id, type, ?, 1, claim, now() + ends_in,
                 case when not marked then claim end, case when marked then now() end
          from inbox,
               (select cast(? as interval) as ends_in, cast(? as boolean) as marked) given,
               lateral (select case when ends_in is not null then 'other' end as claim) c
          """,
          state,
          endsIn,
          marked);
    }
  }
}
