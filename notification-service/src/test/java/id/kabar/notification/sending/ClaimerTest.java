package id.kabar.notification.sending;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.notification.inbox.Claims;
import id.kabar.notification.inbox.Lane;
import id.kabar.notification.sending.state.RateLimit;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.sending.state.SendingState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.support.TransactionTemplate;

class ClaimerTest {

  private final Claims claims = mock();
  private final Dispatcher dispatcher = mock();
  private final SendingState sending = mock(RETURNS_DEEP_STUBS);
  private final Routes routes = mock(RETURNS_DEEP_STUBS);
  private final RateLimit rateLimit = mock();
  private final Claimer claimer =
      new Claimer(
          claims,
          dispatcher,
          new Lanes(),
          mock(),
          sending,
          routes,
          rateLimit,
          new TransactionTemplate(mock()),
          mock());

  @BeforeEach
  void sendingIsActive() {
    when(sending.status().mode()).thenReturn(SendingMode.ACTIVE);
    when(routes.primary().limit()).thenReturn(8);
    when(dispatcher.freeCapacity(any())).thenReturn(8);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # an email is due, claims of the small lane, claims of the large lane
          true,  60, 60
          false, 3,  0
          """)
  void claimsAtEveryPollIfAnEmailIsDueAndOtherwiseRarely(boolean due, int small, int large) {
    when(claims.isAnyDue()).thenReturn(due);

    pollSixtyTimes();

    verify(claims, times(small)).claim(argThat(request -> request.lane() == Lane.SMALL));
    verify(claims, times(large)).claim(argThat(request -> request.lane() == Lane.LARGE));
  }

  @Test
  void idlePollsDoNotLockTheScheduleOfARateLimit() {
    when(rateLimit.isEnabled()).thenReturn(true);

    pollSixtyTimes();

    verify(rateLimit, never()).slotsWithin(any());
  }

  private void pollSixtyTimes() {
    for (int poll = 0; poll < 60; poll++) {
      claimer.poll();
      claimer.claimDue();
    }
  }
}
