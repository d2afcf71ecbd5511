package id.kabar.orders.security;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What a token may do. These settings apply only if an issuer or a public key is configured.
 *
 * @param customerClaim Claim that holds a customer's email address, usually {@code email}. A token
 *     without the scope {@code orders:all} is then limited to the orders of that address. If unset,
 *     every token can access all orders.
 * @param customerPayments Whether a customer's token may mark its own orders paid. Set it to false
 *     in production, together with {@code orders.access.customer-claim}.
 */
@ConfigurationProperties("orders.access")
record AccessSettings(
    @Nullable String customerClaim, @DefaultValue("true") boolean customerPayments) {

  AccessSettings {
    customerClaim = customerClaim == null || customerClaim.isBlank() ? null : customerClaim;
    if (!customerPayments && customerClaim == null) {
      throw new IllegalArgumentException(
          "orders.access.customer-payments=false requires orders.access.customer-claim, which identifies customers' tokens");
    }
  }
}
