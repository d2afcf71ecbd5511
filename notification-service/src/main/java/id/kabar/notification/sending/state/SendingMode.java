package id.kabar.notification.sending.state;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Which emails may go to the primary provider. The JSON names are released API. */
public enum SendingMode {
  /** All, within the concurrency and rate limits. */
  @JsonProperty("OPEN")
  ACTIVE,
  /** One, to test whether the provider has recovered. */
  @JsonProperty("PROBE")
  PROBING,
  /** None. */
  @JsonProperty("SHUT")
  SUSPENDED
}
