package id.kabar.orders.security;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.SimpleGrantedAuthority;

/** The OAuth 2.0 scopes of the orders API. */
enum Scope {
  READ,
  /** Every change; includes {@link #PLACE}, {@link #PAY} and {@link #CORRECT}. */
  WRITE,
  /** Place and cancel orders. */
  PLACE,
  /** Report payments. */
  PAY,
  /** Correct addresses. */
  CORRECT,
  /** Extends the token's other scopes to the orders of all customers. */
  ALL;

  private final String value = "orders:" + name().toLowerCase(Locale.ROOT);

  String value() {
    return value;
  }

  boolean isGrantedTo(@Nullable Authentication caller) {
    return caller != null
        && caller.getAuthorities().contains(new SimpleGrantedAuthority("SCOPE_" + value));
  }
}
