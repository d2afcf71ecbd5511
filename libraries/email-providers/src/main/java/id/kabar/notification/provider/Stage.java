package id.kabar.notification.provider;

import java.util.Locale;

/** How far a call had progressed when it failed. */
public enum Stage {
  /** Building the message; nothing was transmitted. */
  PREPARE,
  /** Opening the connection, including the SMTP greeting and EHLO. */
  CONNECT,
  /** STARTTLS or the TLS handshake. */
  TLS,
  /** SMTP AUTH, or obtaining credentials for an HTTP API. */
  LOGIN,
  /** SMTP MAIL FROM. */
  SENDER,
  /** SMTP RCPT TO. */
  RECIPIENT,
  /** SMTP DATA up to but excluding the final dot, or an HTTP body without its last bytes. */
  DATA,
  /** The final dot of SMTP DATA was written. Without a reply, the outcome is unknown. */
  END_OF_DATA,
  /**
   * An HTTP request was written. Without a response, the outcome is unknown. This is the only stage
   * whose status is an HTTP status; at all others it is an SMTP reply code.
   */
  HTTP_REQUEST;

  /** Part of stored failures, from which {@link BounceReason} reads it, so it must not change. */
  String tag() {
    return "(stage: " + name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")";
  }
}
