package id.kabar.oneserver;

import java.net.IDN;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where a deployment is reached: three ports on 127.0.0.1, and the reverse proxy's domain.
 *
 * @param domain null if the shop has not chosen one
 */
public record Addresses(int orders, int operators, int webhooks, @Nullable String domain) {

  public Addresses {
    List<Integer> ports = List.of(orders, operators, webhooks);
    if (ports.stream().anyMatch(port -> port < 1 || port > 65_535)
        || Set.copyOf(ports).size() < 3) {
      throw new IllegalArgumentException(
          "--orders-port, --operator-port and --webhook-port must be three different ports between 1 and 65535, not %s."
              .formatted(ports));
    }
    if (domain != null && (!domain.matches(Question.DOMAIN) || domain.matches("[\\d.]+"))) {
      throw new IllegalArgumentException(
          "--domain takes a host name without a scheme or port, such as kabar.toko.example.");
    }
    domain = domain == null ? null : IDN.toASCII(domain).toLowerCase(Locale.ROOT);
  }

  public List<Integer> ports() {
    return List.of(orders, operators, webhooks);
  }
}
