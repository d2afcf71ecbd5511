package id.kabar.emailstub;

import static com.github.tomakehurst.wiremock.core.Options.ChunkedEncodingPolicy.NEVER;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.common.ConsoleNotifier;
import com.github.tomakehurst.wiremock.common.FatalStartupException;
import com.github.tomakehurst.wiremock.core.Options;
import com.github.tomakehurst.wiremock.http.HttpServerFactory;
import com.github.tomakehurst.wiremock.jetty11.Jetty11HttpServer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import wiremock.jakarta.servlet.DispatcherType;
import wiremock.jakarta.servlet.Filter;
import wiremock.org.eclipse.jetty.servlet.FilterHolder;
import wiremock.org.eclipse.jetty.servlet.ServletContextHandler;

/** A running stub: WireMock with the provider's API, its inbox and its faults. */
public final class EmailStub implements AutoCloseable {

  /** Enough for every consumer of a test run to wait in a slow call at the same time. */
  private static final int THREADS = 256;

  private static final long STOP_MILLIS = 1_000;

  private final WireMockServer server;
  private final @Nullable SmtpEndpoint smtp;
  private final @Nullable Webhooks webhooks;

  private EmailStub(
      WireMockServer server, @Nullable SmtpEndpoint smtp, @Nullable Webhooks webhooks) {
    this.server = server;
    this.smtp = smtp;
    this.webhooks = webhooks;
  }

  /** Serves the provider's API until it is told to stop; {@code --help} tells the settings. */
  public static void main(String[] args) {
    try {
      StubSettings settings = StubSettings.of(args);
      if (settings.help) {
        CommandLine.usage(settings, System.out);
        return;
      }
      // The machine's clock may be set meanwhile, and a key is to be kept as long as it should be.
      Instant start = Instant.now();
      long startNanos = System.nanoTime();
      EmailStub stub =
          start(settings, () -> start.plusNanos(System.nanoTime() - startNanos), new Random());
      Runtime.getRuntime().addShutdownHook(new Thread(stub::close, "stop"));
      System.out.printf(
          "email-stub accepts emails at %1$s/v1/messages and shows them at %1$s/%n",
          "http://" + settings.hostForUrl() + ":" + stub.port());
    } catch (ParameterException e) {
      System.err.println("email-stub: " + e.getMessage() + " See --help.");
      System.exit(2);
    } catch (CannotStart e) {
      System.err.println("email-stub: " + e.getMessage());
      System.exit(1);
    }
  }

  /** It may not listen where it was told to, or its journal is of no use. */
  static final class CannotStart extends RuntimeException {

    CannotStart(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  static EmailStub start(StubSettings settings, InstantSource clock, RandomGenerator random) {
    Inbox inbox =
        new Inbox(
            clock,
            settings.keyWindow,
            settings.ignoreKeys,
            StubSettings.keysThatFit(),
            settings.journal == null ? Journal.none() : Journal.in(settings.journal));
    Faults faults = new Faults(random);
    Webhooks webhooks =
        settings.webhookUrl == null
            ? null
            : new Webhooks(settings.webhookUrl, settings.webhookSecret);
    LargeEmails large = new LargeEmails();
    WireMockServer server =
        new WireMockServer(options(settings, new EmailProvider(inbox, faults, webhooks), large));
    try {
      server.start();
    } catch (FatalStartupException e) {
      Throwable reason = e;
      while (reason.getCause() != null) {
        reason = reason.getCause();
      }
      throw new CannotStart(
          "cannot listen on port %s of %s (%s); change --port or --address"
              .formatted(settings.port, settings.address, reason.getMessage()),
          e);
    }
    return new EmailStub(
        server,
        settings.smtpPort == null
            ? null
            : SmtpEndpoint.open(settings.smtpPort, settings.address, inbox, faults, large),
        webhooks);
  }

  private static Options options(StubSettings settings, EmailProvider provider, LargeEmails large) {
    return wireMockConfig()
        .bindAddress(settings.address)
        .port(settings.port)
        .httpServerFactory(serverWith(large))
        .extensions(provider)
        .mappingSource(new ProviderRoutes())
        // Its journal would keep every request for ever; the inbox keeps what is asked for.
        .disableRequestJournal()
        .stubRequestLoggingDisabled(true)
        .notifier(new ConsoleNotifier(false)) // its news quote whole requests, addresses included
        // Faults are about bytes on one connection, and HTTP/2 has no such thing per call.
        .http2PlainDisabled(true)
        .gzipDisabled(true)
        .useChunkedTransferEncoding(NEVER)
        .containerThreads(THREADS)
        .jettyStopTimeout(STOP_MILLIS);
  }

  private static HttpServerFactory serverWith(Filter filter) {
    return (options, admin, stubs) ->
        new Jetty11HttpServer(options, admin, stubs) {
          @Override
          protected void decorateMockServiceContextBeforeConfig(ServletContextHandler context) {
            context.addFilter(new FilterHolder(filter), "/*", EnumSet.of(DispatcherType.REQUEST));
          }
        };
  }

  int port() {
    return server.port();
  }

  @Override
  public void close() {
    if (smtp != null) {
      smtp.close();
    }
    if (webhooks != null) {
      webhooks.close();
    }
    server.stop();
  }
}
