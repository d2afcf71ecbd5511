package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.settings.EmailSettings;
import jakarta.servlet.DispatcherType;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;

/** A second port that serves only the webhooks, so that it can be public. */
@Configuration(proxyBeanMethods = false)
class WebhookPort {

  private static final Logger log = LoggerFactory.getLogger(WebhookPort.class);
  private static final int READ_TIMEOUT_MILLIS = 5_000;

  /** Each has about 100 KB of buffers. */
  private static final int MAX_CONNECTIONS = 200;

  private static final int MAX_WAITING_CONNECTIONS = 4_096;

  /** A caller that is still uploading would get a connection reset instead of its rejection. */
  private static final int MAX_DISCARDED_BYTES = 16 * 1024 * 1024;

  private final ReportReaders readers;
  private final Connector connector = new Connector();

  WebhookPort(ReportReaders readers) {
    this.readers = readers;
  }

  /** Spring Boot applies {@code server.address} to the main connector only. */
  @Bean
  WebServerFactoryCustomizer<TomcatServletWebServerFactory> webhookConnector(
      EmailSettings settings, ServerProperties properties) {
    if (!readers.anyEnabled()) {
      return _ -> {};
    }
    connector.setPort(settings.webhooks().port());
    var protocol = (AbstractHttp11Protocol<?>) connector.getProtocolHandler();
    protocol.setAddress(properties.getAddress());
    protocol.setConnectionTimeout(READ_TIMEOUT_MILLIS);
    protocol.setMaxConnections(MAX_CONNECTIONS);
    protocol.setAcceptCount(MAX_WAITING_CONNECTIONS);
    protocol.setMaxKeepAliveRequests(1); // an idle connection would keep a waiting one out
    protocol.setMaxSwallowSize(MAX_DISCARDED_BYTES);
    log.info("Receiving delivery reports on port {} at {}", connector.getPort(), readers.paths());
    return server -> server.addAdditionalConnectors(connector);
  }

  /** Matches the bound port, because the setting may be 0. The report readers authenticate. */
  @Bean
  @Order(1)
  SecurityFilterChain webhookCallers(HttpSecurity http) {
    return http.securityMatcher(
            request -> readers.anyEnabled() && request.getLocalPort() == connector.getLocalPort())
        .authorizeHttpRequests(
            requests ->
                requests
                    .dispatcherTypeMatchers(DispatcherType.ERROR)
                    .permitAll()
                    .requestMatchers(HttpMethod.POST, "/webhooks/*")
                    .permitAll()
                    .anyRequest()
                    .denyAll())
        .csrf(AbstractHttpConfigurer::disable)
        .sessionManagement(
            sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        .logout(AbstractHttpConfigurer::disable)
        .requestCache(AbstractHttpConfigurer::disable)
        .build();
  }
}
