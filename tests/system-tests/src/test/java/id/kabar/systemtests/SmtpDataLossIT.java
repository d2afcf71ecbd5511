package id.kabar.systemtests;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Data loss with a provider that does not support idempotency keys. */
@EnabledIfSystemProperty(
    named = Proof.PROPERTY,
    matches = "true",
    disabledReason = "./kabar prove data-loss")
class SmtpDataLossIT extends DataLossIT {

  SmtpDataLossIT() {
    super("smtp");
  }
}
