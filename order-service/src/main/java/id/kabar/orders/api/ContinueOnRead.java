package id.kabar.orders.api;

import org.apache.catalina.connector.Connector;
import org.springframework.boot.tomcat.TomcatConnectorCustomizer;
import org.springframework.stereotype.Component;

/**
 * Delays "100 Continue" until the body is read. A client that waits for it, as curl does, then gets
 * a 401 or 413 without uploading its files.
 */
@Component
class ContinueOnRead implements TomcatConnectorCustomizer {

  @Override
  public void customize(Connector connector) {
    connector.setProperty("continueResponseTiming", "onRead");
  }
}
