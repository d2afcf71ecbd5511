package id.kabar.emailstub;

import static com.github.tomakehurst.wiremock.http.Fault.CONNECTION_RESET_BY_PEER;
import static com.github.tomakehurst.wiremock.http.Fault.EMPTY_RESPONSE;
import static com.github.tomakehurst.wiremock.http.Fault.MALFORMED_RESPONSE_CHUNK;
import static com.github.tomakehurst.wiremock.http.Fault.RANDOM_DATA_THEN_CLOSE;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.github.tomakehurst.wiremock.http.ChunkedDribbleDelay;
import com.github.tomakehurst.wiremock.http.Response;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wiremock.com.fasterxml.jackson.annotation.JsonInclude;
import wiremock.com.fasterxml.jackson.annotation.JsonValue;

/**
 * What goes wrong, and for whom.
 *
 * @param status the answer of mode status
 * @param retryAfter its Retry-After header, word for word
 * @param delayMillis how long modes delay and drip take
 * @param afterAccepting whether the email is delivered first, so that only the answer suffers
 * @param share of the calls that are struck, from 0 to 1
 * @param address strikes only where this is found in the email's address
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Fault(
    Mode mode,
    @Nullable Integer status,
    @Nullable String retryAfter,
    @Nullable Integer delayMillis,
    boolean afterAccepting,
    Double share,
    @Nullable Pattern address) {

  private static final Pattern HEADER_VALUE = Pattern.compile("[\\x20-\\x7e]{1,100}");
  private static final int DRIPS = 10;
  private static final int DEFAULT_DELAY_MILLIS = 2_000;
  private static final int MAX_DELAY_MILLIS = 600_000;

  /** As it is switched on; what is missing is the usual. */
  Fault {
    share = requireNonNullElse(share, 1.0);
    if (requireNonNull(mode, "'mode' is missing").isOnlySlow()) {
      delayMillis = requireNonNullElse(delayMillis, DEFAULT_DELAY_MILLIS);
    }
    // A dripping answer says 202 before it drips: there is no other way.
    afterAccepting |= mode == Mode.DRIP;
    require(
        mode == Mode.STATUS ? status != null && status >= 200 && status <= 599 : status == null,
        "'status' must be from 200 to 599 in mode status, and absent in other modes");
    require(
        delayMillis == null || (delayMillis >= 1 && delayMillis <= MAX_DELAY_MILLIS),
        "'delayMillis' must be from 1 to " + MAX_DELAY_MILLIS);
    require(share >= 0 && share <= 1, "'share' must be from 0 (no call) to 1 (every call)");
    require(
        retryAfter == null || HEADER_VALUE.matcher(retryAfter).matches(),
        "'retryAfter' cannot be sent as a header");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  enum Mode {
    STATUS,
    DELAY,
    DRIP,
    RESET,
    EMPTY,
    MALFORMED,
    GARBAGE;

    @JsonValue
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the good answer arrives in the end, only later. */
    boolean isOnlySlow() {
      return this == DELAY || this == DRIP;
    }
  }

  boolean concerns(String to) {
    return address == null || address.matcher(to).find();
  }

  /** Whether the call fails before anything is delivered. */
  boolean preventsDelivery() {
    return !afterAccepting && !mode.isOnlySlow();
  }

  /** How long the call is in flight before anything is delivered. */
  Duration processing() {
    return mode == Mode.DELAY && !afterAccepting ? Duration.ofMillis(millis()) : Duration.ZERO;
  }

  /** Whether the caller sees an error rather than a late answer. */
  boolean isError() {
    return !mode.isOnlySlow() && (status == null || status >= 400);
  }

  Response strike(Response answer) {
    Response.Builder struck = Response.Builder.like(answer).but();
    return switch (mode) {
      case STATUS -> statusResponse().upon(answer);
      case DELAY -> struck.incrementInitialDelay(millis()).build();
      // Its head, with the status, is on the wire at the first drip.
      case DRIP -> struck.chunkedDribbleDelay(new ChunkedDribbleDelay(DRIPS, millis())).build();
      case RESET -> struck.fault(CONNECTION_RESET_BY_PEER).build();
      case EMPTY -> struck.fault(EMPTY_RESPONSE).build();
      case MALFORMED -> struck.fault(MALFORMED_RESPONSE_CHUNK).build();
      case GARBAGE -> struck.fault(RANDOM_DATA_THEN_CLOSE).build();
    };
  }

  private StubResponse statusResponse() {
    int code = requireNonNull(status);
    StubResponse answer =
        code < 400
            ? StubResponse.nothing(code)
            : StubResponse.problem(code, "provider-fault", "Fault", description());
    return retryAfter == null ? answer : answer.with("Retry-After", retryAfter);
  }

  private int millis() {
    return delayMillis == null ? 0 : delayMillis;
  }

  /** Like a real provider, the stub names the recipient when it rejects only certain addresses. */
  String description() {
    boolean recipient = address != null && status != null && (status == 400 || status == 422);
    return recipient ? "Invalid recipient (injected fault)" : "Injected fault";
  }
}
