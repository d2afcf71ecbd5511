package id.kabar.systemtests;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Data loss with a provider that supports idempotency keys. */
@EnabledIfSystemProperty(
    named = Proof.PROPERTY,
    matches = "true",
    disabledReason = "./kabar prove data-loss")
class HttpDataLossIT extends DataLossIT {

  HttpDataLossIT() {
    super("http");
  }
}
