package id.kabar.orders.security;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.Problem;
import id.kabar.orders.values.customer.EmailAddress;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;

/** The caller of the current request: the shop, for all orders, or one customer, for their own. */
@Component
public class Caller {

  private final @Nullable String claim;

  Caller(AccessSettings settings) {
    this.claim = settings.customerClaim();
  }

  /** The only customer whose orders exist for this caller; null if all do. */
  public @Nullable EmailAddress customer() {
    if (isShop()) {
      return null;
    }
    Authentication caller = requireNonNull(SecurityContextHolder.getContext().getAuthentication());
    Jwt token = (Jwt) requireNonNull(caller.getPrincipal());
    String address = token.getClaimAsString(requireNonNull(claim));
    if (address == null) {

      throw Problem.NOT_ALLOWED.exception(
          "The token has neither the claim " + claim + " nor the scope orders:all.");
    }
    if (Boolean.FALSE.equals(token.getClaimAsBoolean("email_verified"))) {
      throw Problem.NOT_ALLOWED.exception("The token's email address is not verified.");
    }
    try {
      return EmailAddress.read(address);
    } catch (InvalidValue e) {
      throw Problem.NOT_ALLOWED.exception(
          "The token's claim " + claim + " " + e.getMessage() + ".");
    }
  }

  /** The name of the caller's API key or the subject of its token; null if the API is open. */
  public @Nullable String name() {
    Authentication caller = SecurityContextHolder.getContext().getAuthentication();
    return caller == null ? null : caller.getName();
  }

  /**
   * Whether the caller acts for the whole shop, as an API key and a thread without a request do.
   * Unlike {@link #customer()}, it never throws.
   */
  public boolean isShop() {
    Authentication caller = SecurityContextHolder.getContext().getAuthentication();
    return claim == null
        || caller == null
        || !(caller.getPrincipal() instanceof Jwt)
        || Scope.ALL.isGrantedTo(caller);
  }

  /** Whether the caller is the shop, and has a scope for some kind of report. */
  public boolean mayReport() {
    Authentication caller = SecurityContextHolder.getContext().getAuthentication();
    return caller == null
        || (isShop()
            && Stream.of(Scope.WRITE, Scope.PLACE, Scope.PAY, Scope.SEND_EMAILS)
                .anyMatch(scope -> scope.isGrantedTo(caller)));
  }

  public boolean covers(EmailAddress address) {
    EmailAddress own = customer();
    return own == null || own.isSameMailbox(address);
  }

  /** Only notification-service may, unless the API is open. */
  public boolean mayReadSecrets() {
    Authentication caller = SecurityContextHolder.getContext().getAuthentication();
    return caller == null || Scope.SECRETS.isGrantedTo(caller);
  }

  public void requireSecrets() {
    if (!mayReadSecrets()) {
      throw Problem.NOT_ALLOWED.exception(
          "The content and files of a secret email or a private message require the scope emails:secrets, which is only for notification-service.");
    }
  }

  /** Rejects customers' tokens. */
  public void requireWholeShop() {
    if (customer() != null) {
      throw Problem.NOT_ALLOWED.exception(
          "A customer's token cannot do this. Use the shop's token, with the scope orders:all.");
    }
  }

  /** Rejects a customer's token for any address but its own. */
  public void requireOwn(EmailAddress address) {
    if (!covers(address)) {
      throw Problem.NOT_ALLOWED.exception(
          "customerEmail must be the address that the token belongs to.");
    }
  }
}
