package id.kabar.model;

import static org.springframework.test.util.ReflectionTestUtils.setField;

import id.kabar.model.Guarantee.Violation;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.client.RestClient;

/** Passes the requests of notification-service's real client to order-service's routes. */
final class OrderServiceLink implements ClientHttpRequestFactory {

  private final SteppedService orderService;

  /** Whether order-service runs, also for the shop and for operators. */
  volatile boolean up = true;

  /** Whether order-service rejects the credentials of notification-service. */
  volatile boolean refuses;

  /** The requests that order-service has failed with 500, which the client takes for an outage. */
  final List<String> serverErrors = new CopyOnWriteArrayList<>();

  private final AtomicReference<Runnable> interruption = new AtomicReference<>();

  OrderServiceLink(SteppedService orderService) {
    this.orderService = orderService;
  }

  /** The client creates a {@link RestClient} for each timeout, and has no other seam. */
  void connect(SteppedService notificationService) {
    setField(
        notificationService.beans().getBean("orderServiceClient"),
        "clientsByTimeout",
        new ConcurrentHashMap<Duration, RestClient>() {
          @Override
          public RestClient computeIfAbsent(
              Duration timeout, Function<? super Duration, ? extends RestClient> create) {
            return super.computeIfAbsent(
                timeout,
                _ -> create.apply(timeout).mutate().requestFactory(OrderServiceLink.this).build());
          }
        });
  }

  /**
   * Makes the change once, when order-service has first listed an order's events for the request,
   * and before notification-service receives that list.
   */
  void afterReadingEvents(Runnable change, Runnable request) {
    var made = new FutureTask<>(change, true);
    interruption.set(made);
    try {
      request.run();
    } finally {
      interruption.set(null);
    }
    if (made.state() == Future.State.FAILED) { // notification-service would report it as an outage
      if (made.exceptionNow() instanceof Violation violation) {
        throw violation;
      }
      throw new IllegalStateException(made.exceptionNow());
    }
  }

  @Override
  public MockClientHttpRequest createRequest(URI uri, HttpMethod method) {
    return new MockClientHttpRequest(method, uri) {
      @Override
      protected ClientHttpResponse executeInternal() throws IOException {
        if (!up) {
          throw new ConnectException("Connection refused");
        }
        if (refuses) {
          return new MockClientHttpResponse(new byte[0], 401);
        }
        // On another thread, so that order-service does not see the caller's transaction.
        MockHttpServletResponse served =
            CompletableFuture.supplyAsync(
                    () -> orderService.exchange(method, uri, getBodyAsBytes()),
                    Thread::startVirtualThread)
                .join();
        if (uri.getPath().matches("/orders/[^/]+/events") && interruption.get() != null) {
          CompletableFuture.runAsync(interruption.getAndSet(null), Thread::startVirtualThread)
              .join();
        }
        if (served.getStatus() == 500) {
          serverErrors.add(method + " " + uri);
        }
        var response =
            new MockClientHttpResponse(served.getContentAsByteArray(), served.getStatus());
        served
            .getHeaderNames()
            .forEach(name -> response.getHeaders().addAll(name, served.getHeaders(name)));
        return response;
      }
    };
  }
}
