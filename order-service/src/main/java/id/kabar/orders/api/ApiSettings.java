package id.kabar.orders.api;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The limits of the API.
 *
 * @param maxBody Maximum size of a request body, without the files in its attachments.
 * @param maxRequests Maximum number of concurrent requests, including those waiting for the
 *     database. Further requests get HTTP 503.
 */
@ConfigurationProperties("orders.api")
record ApiSettings(@DefaultValue("512KB") DataSize maxBody, @DefaultValue("100") int maxRequests) {

  ApiSettings {
    if (maxBody.toBytes() < 1 || maxBody.toBytes() > DataSize.ofMegabytes(16).toBytes()) {
      throw new IllegalArgumentException("orders.api.max-body must be between 1B and 16MB");
    }
    if (maxRequests < 1) {
      throw new IllegalArgumentException("orders.api.max-requests must be positive, such as 100");
    }
  }
}
