package id.kabar.notification.sending;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Claims;
import id.kabar.notification.provider.HandoverDenied;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.store.DatabaseErrors;
import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/** Makes "this email may be sent" durable before its last bytes leave the process. */
@Component
class MayBeSentWriter {

  private final Claims claims;
  private final Routes routes;

  MayBeSentWriter(Claims claims, Routes routes) {
    this.claims = claims;
    this.routes = routes;
  }

  /**
   * Returns once the email may be completed.
   *
   * @throws HandoverDenied if it must not be
   */
  void mark(ClaimedEmail email, String provider) {
    try {
      if (routes.markedAtClaim() == null
          && claims.markMayBeSent(List.of(email), provider).isEmpty()) {
        throw new HandoverDenied("the claim expired or the email was discarded", null);
      }
    } catch (DataAccessException | TransactionException e) {
      throw new HandoverDenied(DatabaseErrors.describe(e), e);
    }
  }
}
