package id.kabar.orders.security;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.Problem;
import id.kabar.orders.customer.EmailAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;

/** Who asks: the shop, for all orders, or one customer, for his own. */
@Component
public class Caller {

  private static final String FORBIDDEN = "The token is good for no customer's orders: ";

  private static final GrantedAuthority ALL = new SimpleGrantedAuthority("SCOPE_orders:all");

  /**
   * Who may see which orders, where the API asks for tokens.
   *
   * @param customerClaim the claim that holds a customer's email address; a token with it is good
   *     for his orders alone, one without it needs the scope {@code orders:all}. Null: each token
   *     is good for all orders
   */
  @ConfigurationProperties("orders.access")
  record AccessSettings(@Nullable String customerClaim) {}

  private final @Nullable String claim;

  Caller(AccessSettings settings) {
    this.claim = settings.customerClaim();
  }

  /** The only customer whose orders exist for this caller; null if all do. */
  public @Nullable EmailAddress customer() {
    Authentication caller = SecurityContextHolder.getContext().getAuthentication();
    if (claim == null
        || claim.isBlank()
        || !(caller != null && caller.getPrincipal() instanceof Jwt token)) {
      return null;
    }
    String address = token.getClaimAsString(claim);
    if (address == null) {
      if (caller.getAuthorities().stream().anyMatch(ALL::equals)) {
        return null;
      }
      throw Problem.NOT_ALLOWED.exception(
          "The token has neither the claim " + claim + " nor the scope orders:all.");
    }
    if (Boolean.FALSE.equals(token.getClaimAsBoolean("email_verified"))) {
      throw Problem.NOT_ALLOWED.exception(FORBIDDEN + "its address is not verified.");
    }
    try {
      return EmailAddress.read(address);
    } catch (InvalidValue e) {
      throw Problem.NOT_ALLOWED.exception(FORBIDDEN + claim + " " + e.getMessage() + ".");
    }
  }

  public boolean covers(EmailAddress address) {
    EmailAddress own = customer();
    return own == null || own.spellings().equals(address.spellings());
  }

  /** What tells of the shop's own affairs is not for customers. */
  public void requireWholeShop() {
    if (customer() != null) {
      throw Problem.NOT_ALLOWED.exception("This needs a token that is good for all orders.");
    }
  }

  /** A customer orders for himself, and asks for his own orders. */
  public void requireOwn(EmailAddress address) {
    if (!covers(address)) {
      throw Problem.NOT_ALLOWED.exception(
          "customerEmail must be the address that the token belongs to.");
    }
  }
}
