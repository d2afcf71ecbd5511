package id.kabar.orders.security;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;

/** The scopes of the orders API, for tokens and API keys. */
enum Scope {
  READ,
  /** Every change to orders; includes {@link #PLACE}, {@link #PAY} and {@link #CORRECT}. */
  WRITE,
  /** Place and cancel orders. */
  PLACE,
  /** Report payments. */
  PAY,
  /** Correct addresses. */
  CORRECT,
  /** Extends the token's other scopes to the orders of all customers. */
  ALL,

  /**
   * Request and read emails. {@link #WRITE} does not include it, because it reaches any address.
   */
  SEND_EMAILS("emails:send"),
  /** Extends {@link #READ} to secret emails and private messages. For notification-service. */
  SECRETS("emails:secrets");

  private final String value;

  Scope() {
    this.value = "orders:" + name().toLowerCase(Locale.ROOT);
  }

  Scope(String value) {
    this.value = value;
  }

  String value() {
    return value;
  }

  static List<String> names() {
    return Stream.of(values()).map(Scope::value).toList();
  }

  static GrantedAuthority authority(String scope) {
    return new SimpleGrantedAuthority("SCOPE_" + scope);
  }

  boolean isGrantedTo(@Nullable Authentication caller) {
    return caller != null && caller.getAuthorities().contains(authority(value));
  }
}
