package id.kabar.notification.recovery.deliveryreports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The ways in which a mail server keeps a connection open without completing its response. */
enum Stall {
  SILENCE("", ""),
  KEEP_ALIVE("", "* OK Still here\r\n"),
  ENDLESS_LINE("* OK ", "x"),
  ENDLESS_BODY("* 2 FETCH (UID 2 BODY[] {99999}\r\n", "x"),
  SAME_MESSAGE("", "* 2 FETCH (UID 2 BODY[] \"x\")\r\n"),
  ENDLESS_TLS_RECORD("\026\003\003\100\000", "x"),
  /** Would fill the heap long before the timeout, so no time passes. */
  FLOOD("", "* OK Still here\r\n".repeat(500));

  private final String start;
  private final String repeated;

  Stall(String start, String repeated) {
    this.start = start;
    this.repeated = repeated;
  }

  /** Advances the client's time until the client closes the connection. */
  void hold(Socket client, AtomicLong nanoTime) throws IOException {
    client.getOutputStream().write(start.getBytes(ISO_8859_1));
    Thread writer =
        LossyRelay.inBackground(
            () -> {
              while (!Thread.interrupted()) {
                client.getOutputStream().write(repeated.getBytes(ISO_8859_1));
                nanoTime.addAndGet(this == FLOOD ? 0 : Duration.ofSeconds(10).toNanos());
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
              }
            });
    try {
      client.getInputStream().transferTo(OutputStream.nullOutputStream());
    } finally {
      writer.interrupt();
      await().until(() -> !writer.isAlive());
    }
  }
}
