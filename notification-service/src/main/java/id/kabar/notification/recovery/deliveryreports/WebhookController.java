package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.ReportReader;
import id.kabar.notification.provider.WebhookNotAuthentic;
import id.kabar.notification.provider.WebhookRequest;
import id.kabar.notification.web.Problems;
import io.micrometer.core.instrument.MeterRegistry;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Receives delivery reports. A 2xx means that they are stored; providers retry after a 5xx. */
@RestController
class WebhookController {

  private static final Logger log = LoggerFactory.getLogger(WebhookController.class);

  private final ReportReaders readers;
  private final DeliveryReports reports;
  private final MeterRegistry meters;
  private final WebhookBodies bodies =
      new WebhookBodies(Duration.ofSeconds(10), Duration.ofSeconds(10));

  /** The port is public, so only the first of a series of rejections is logged. */
  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  WebhookController(ReportReaders readers, DeliveryReports reports, MeterRegistry meters) {
    this.readers = readers;
    this.reports = reports;
    this.meters = meters;
  }

  /** Resend's format, which email-stub also uses. */
  @Operation(hidden = true)
  @PostMapping("/webhooks/email")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void receiveStandardWebhook(HttpServletRequest request) {
    receive("resend", request);
  }

  /** Returns 200, because Postmark and Mailgun document no other status as success. */
  @Operation(hidden = true)
  @PostMapping("/webhooks/{provider}")
  void receive(@PathVariable String provider, HttpServletRequest request) {
    ReportReader reader =
        readers
            .find(provider)
            .orElseThrow(
                () ->
                    Problems.of(
                        HttpStatus.NOT_FOUND,
                        "webhook-not-configured",
                        "No webhook credentials are configured for this provider."));
    try {
      bodies.read(
          request.getInputStream(), reader.maxBodyBytes(), body -> store(reader, request, body));
    } catch (TimeoutException e) {
      throw overloaded(provider, e.getMessage() + " Retry later.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw overloaded(provider, "The service is stopping. Retry later.");
    } catch (IOException e) {
      throw overloaded(provider, "The body is incomplete, or arrives too slowly. Retry later.");
    }
  }

  private RuntimeException overloaded(String provider, String detail) {
    return rejected(provider, HttpStatus.SERVICE_UNAVAILABLE, "overloaded", detail);
  }

  private void store(ReportReader reader, HttpServletRequest request, byte[] body) {
    String provider = reader.provider();
    if (body.length > reader.maxBodyBytes()) {
      throw rejected(
          provider,
          HttpStatus.CONTENT_TOO_LARGE,
          "too-large",
          "The request exceeds " + reader.maxBodyBytes() / 1_024 + " KiB.");
    }
    reports.add(
        read(reader, new WebhookRequest(new ServletServerHttpRequest(request).getHeaders(), body)));
    failing.remove(provider);
  }

  private List<DeliveryReport> read(ReportReader reader, WebhookRequest request) {
    String provider = reader.provider();
    try {
      return reader.read(request);
    } catch (WebhookNotAuthentic e) {
      // Postmark drops the report after this status, so a rotation must list both passwords.
      throw rejected(
          provider, HttpStatus.UNAUTHORIZED, "bad-signature", String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException e) {
      throw rejected(
          provider, HttpStatus.BAD_REQUEST, "bad-request", "Malformed report: " + e.getMessage());
    } catch (EmailNotSent e) {
      throw rejected(
          provider,
          HttpStatus.SERVICE_UNAVAILABLE,
          "provider-unavailable",
          "A request to the provider failed: " + e.getMessage());
    }
  }

  private RuntimeException rejected(
      String provider, HttpStatus status, String type, String detail) {
    meters
        .counter("notification.webhooks.rejected", "provider", provider, "reason", type)
        .increment();
    if (failing.add(provider)) {
      log.warn("Rejected a request to the {} webhook: {}", provider, detail);
    }
    return Problems.of(status, type, detail);
  }
}
