package id.kabar.emailstub;

import static java.util.Objects.requireNonNull;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import wiremock.com.fasterxml.jackson.core.JsonProcessingException;
import wiremock.com.fasterxml.jackson.core.type.TypeReference;
import wiremock.com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Posts signed delivery reports in Resend's format, with retries. The start of the recipient's
 * address selects the outcome.
 */
final class Webhooks implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long LATE_MILLIS = 3_000;
  private static final long BETWEEN_MILLIS = 20;
  private static final List<Duration> RETRIES =
      List.of(Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ofSeconds(30));

  /** What goes wrong with reports. */
  enum Fault {
    LATE,
    TWICE,
    DISORDERED,
    /** Before the true report comes one that nobody has signed, and says that the email bounced. */
    FORGED
  }

  private record Report(String id, String body) {}

  private final URI url;
  private final Webhook signer;
  private final HttpClient http = HttpClient.newHttpClient();
  private final ScheduledExecutorService sender =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("webhooks").factory());
  private final AtomicLong taken = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private volatile Set<Fault> faults = Set.of();

  /**
   * @param secret in Base64, with or without {@code whsec_}
   */
  Webhooks(URI url, String secret) {
    this.url = url;
    this.signer = signer(secret);
  }

  static Webhook signer(String secret) {
    try {
      return new Webhook(secret);
    } catch (EmptyWebhookSecretException e) {
      throw new IllegalArgumentException("The webhook secret is empty", e);
    }
  }

  /** An email was accepted, which is the beginning of its way only. */
  void accepted(String message, String to) {
    Instant now = Instant.now();
    List<Report> reports = new ArrayList<>();
    for (String type : fate(to.toLowerCase(Locale.ROOT))) {
      reports.add(report(type, message, to, now.plusMillis(reports.size())));
    }
    long delay = faults.contains(Fault.LATE) ? LATE_MILLIS : 0;
    for (Report report : faults.contains(Fault.DISORDERED) ? reports.reversed() : reports) {
      delay += BETWEEN_MILLIS;
      if (faults.contains(Fault.FORGED)) {
        Report forged = report("email.bounced", message, to, now);
        after(delay, () -> send(forged, "v1,bm9ib2R5IGhhcyBzaWduZWQgdGhpcw=="));
      }
      after(delay, () -> deliver(report, 0));
      if (faults.contains(Fault.TWICE)) {
        after(delay + BETWEEN_MILLIS, () -> deliver(report, 0));
      }
    }
  }

  private static List<String> fate(String to) {
    if (to.startsWith("bounced")) {
      return List.of("email.bounced");
    }
    if (to.startsWith("delayed")) {
      return List.of("email.delivery_delayed", "email.delivered");
    }
    return to.startsWith("complained")
        ? List.of("email.delivered", "email.complained")
        : List.of("email.delivered");
  }

  private static Report report(String type, String message, String to, Instant at) {
    ObjectNode report =
        Json.MAPPER.createObjectNode().put("type", type).put("created_at", at.toString());
    ObjectNode data = report.putObject("data").put("email_id", message);
    data.putArray("to").add(to);
    if (type.equals("email.bounced")) {
      data.putObject("bounce")
          .put("type", "Permanent")
          .put("subType", "General")
          .put("message", "no mailbox for " + to);
    }
    return new Report("msg_" + UUID.randomUUID(), Json.write(report));
  }

  private void deliver(Report report, int retries) {
    if (!send(report, null) && retries < RETRIES.size()) {
      after(RETRIES.get(retries).toMillis(), () -> deliver(report, retries + 1));
    }
  }

  /** Returns whether it was taken. */
  private boolean send(Report report, @Nullable String signature) {
    long now = Instant.now().getEpochSecond();
    HttpRequest request =
        HttpRequest.newBuilder(url)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .header("webhook-id", report.id())
            .header("webhook-timestamp", Long.toString(now))
            .header("webhook-signature", signature == null ? sign(report, now) : signature)
            .POST(HttpRequest.BodyPublishers.ofString(report.body()))
            .build();
    try {
      boolean good = http.send(request, BodyHandlers.discarding()).statusCode() / 100 == 2;
      (good ? taken : refused).incrementAndGet();
      return good;
    } catch (IOException e) {
      refused.incrementAndGet();
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private String sign(Report report, long now) {
    try {
      return signer.sign(report.id(), now, report.body());
    } catch (WebhookSigningException e) {
      throw new IllegalStateException("Cannot sign a report", e);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a report that cannot be sent is counted
  private void after(long millis, Runnable task) {
    sender.schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  /** The faults in force, and how reports fared so far. */
  record State(URI url, Set<Fault> faults, long taken, long refused) {}

  State state() {
    return new State(url, faults, taken.get(), refused.get());
  }

  /** Replaces the faults by those of a list, such as {@code ["late", "twice"]}. */
  void replaceFaults(String body) {
    try {
      faults = requireNonNull(Json.MAPPER.readValue(body, new TypeReference<EnumSet<Fault>>() {}));
    } catch (JsonProcessingException | NullPointerException e) { // null is JSON, too
      throw new Rejection(
          "Expected a JSON array of \"late\", \"twice\", \"disordered\" or \"forged\".");
    }
  }

  @Override
  public void close() {
    sender.shutdownNow();
    http.shutdownNow();
  }
}
