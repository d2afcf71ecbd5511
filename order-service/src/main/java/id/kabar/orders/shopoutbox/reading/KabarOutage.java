package id.kabar.orders.shopoutbox.reading;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Logs an outage of Kabar's database once, whichever task of the reader's thread notices it. */
@Component
class KabarOutage {

  private static final Logger log = LoggerFactory.getLogger(KabarOutage.class);

  private boolean logged;

  void record(@Nullable String message) {
    if (!logged) {
      log.warn("Rows of the shop's outbox wait for Kabar's database: {}", message);
    }
    logged = true;
  }

  void end() {
    logged = false;
  }
}
