package id.kabar.notification.recovery.deliveryreports;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.provider.ReportReader;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.testservers.ProviderContext;
import java.net.InetAddress;
import java.util.List;
import org.apache.catalina.connector.Connector;
import org.junit.jupiter.api.Test;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

class WebhookPortTest {

  @Test
  void bindsToTheServerAddress() {
    assertThat(connectors("email.postmark.webhook-credentials=hook:secret"))
        .singleElement()
        .extracting(connector -> connector.getProperty("address"))
        .isEqualTo(InetAddress.getLoopbackAddress());
  }

  @Test
  void staysClosedWithoutCredentials() {
    assertThat(connectors("email.webhooks.secrets=")).isEmpty();
  }

  private static List<Connector> connectors(String setting) {
    var properties = new ServerProperties();
    properties.setAddress(InetAddress.getLoopbackAddress());
    var server = new TomcatServletWebServerFactory();
    try (var context = ProviderContext.start("http://127.0.0.1:" + Ports.free(), setting)) {
      var readers =
          new ReportReaders(context.getBeanProvider(ReportReader.class).stream().toList());
      new WebhookPort(readers)
          .webhookConnector(GivenSettings.email(), properties)
          .customize(server);
    }
    return server.getAdditionalConnectors();
  }
}
