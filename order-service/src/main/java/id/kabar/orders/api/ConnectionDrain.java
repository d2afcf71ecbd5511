package id.kabar.orders.api;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Ends the API's kept-alive connections with a response, before the graceful shutdown begins. That
 * shutdown would cut their next request, and the client could not tell whether it was processed.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
class ConnectionDrain implements Filter, ApplicationListener<ContextClosedEvent> {

  private static final Duration MAX_DURATION = Duration.ofSeconds(3);
  private static final Duration QUIET_PERIOD = Duration.ofMillis(500);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final LongSupplier nanoTime;
  private int inFlight;
  private long lastResponse;

  ConnectionDrain() {
    this(System::nanoTime);
  }

  ConnectionDrain(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastResponse = nanoTime.getAsLong() - QUIET_PERIOD.toNanos();
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    begin();
    try {
      chain.doFilter(request, response);
    } finally {
      end();
    }
  }

  private synchronized void begin() {
    inFlight++;
  }

  private synchronized void end() {
    inFlight--;
    lastResponse = nanoTime.getAsLong();
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() instanceof WebServerApplicationContext context
        && context.getServerNamespace() == null // not the management port
        && context.getWebServer() instanceof TomcatWebServer server) {
      closePort(server);
      long start = nanoTime.getAsLong();
      while (!isQuiet() && !hasPassed(MAX_DURATION, start)) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  /**
   * Tomcat then refuses new connections, and sends "Connection: close" on the open ones. It starts
   * to send that header just before the port closes, so requests wait for this lock. Otherwise a
   * client could reconnect in between, and that connection would be reset.
   */
  private synchronized void closePort(TomcatWebServer server) {
    server.getTomcat().getConnector().getProtocolHandler().closeServerSocketGraceful();
  }

  private synchronized boolean isQuiet() {
    return inFlight == 0 && hasPassed(QUIET_PERIOD, lastResponse);
  }

  private boolean hasPassed(Duration duration, long since) {
    return nanoTime.getAsLong() - since >= duration.toNanos();
  }
}
