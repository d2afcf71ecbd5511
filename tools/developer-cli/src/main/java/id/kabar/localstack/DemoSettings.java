package id.kabar.localstack;

import java.net.URI;
import java.util.Map;

/** Where a demo departs from the services' safe defaults. Each of the user's settings wins. */
final class DemoSettings {

  private static final String VARIABLE = "SPRING_CONFIG_LOCATION";

  private DemoSettings() {}

  /** Writes the file, and returns the variables with which a service reads it. */
  static Map<String, String> variables(StackFolder folder, URI stub, Map<String, String> user) {
    if (!user.getOrDefault(VARIABLE, "").isBlank()) {
      return Map.of();
    }
    String settings =
        """
        # Kabar rewrites this file. Your environment variables and settings files override it.
        orders.access.required=false
        orders.default-currency=IDR
        email.from=no-reply@kabar.id
        email.http.idempotent-url=%s
        """
            .formatted(stub);
    String file = folder.writeDemoSettings(settings).toUri().toString();
    // Spring Boot reads these characters as separators and as a wildcard.
    String location = file.replace(",", "%2C").replace(";", "%3B").replace("*", "%2A");
    // A variable would override the user's files, so the demo's file ranks just above the jar.
    String usersFiles = "optional:file:./;optional:file:./config/;optional:file:./config/*/";
    return Map.of(VARIABLE, "classpath:/," + location + "," + usersFiles);
  }
}
