package id.kabar.notification.content.compose;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.provider.Email;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.Mailpit;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs Mailpit's HTML check, which rates markup against the mail client data of caniemail.com. */
@Tag("slow")
class HtmlCompatibilityTest {

  private static final GivenContent SHOP =
      new GivenContent(
          "shop.name",
          "Toko Sari",
          "shop.support-email",
          "help@toko.example",
          "time-zone",
          "Asia/Jakarta");

  @Test
  void mailClientsSupportTheBuiltInTemplates(@TempDir Path folder) throws Exception {
    try (var mailpit = new Mailpit(folder)) {
      for (EmailKind kind : SHOP.kinds.all()) {
        for (String language : List.of("en", "id")) {
          JsonNode result =
              check(
                  mailpit.api(), SHOP.email(kind.name(), "{'customerLocale': '" + language + "'}"));
          String description = language + "/" + kind.name() + " " + result.get("Total");
          System.out.println("Mailpit HTML check: " + description);
          assertThat(result.at("/Total/Supported").doubleValue()).as(description).isGreaterThan(90);
          assertThat(result.at("/Total/Unsupported").doubleValue()).as(description).isLessThan(5);
        }
      }
    }
  }

  private static JsonNode check(ServiceClient mailpit, Email email) {
    Object message =
        Map.of(
            "From",
            Map.of("Email", email.from()),
            "To",
            List.of(Map.of("Email", email.to())),
            "HTML",
            email.html());
    String id = mailpit.post("/api/v1/send", message).required("ID").asString();
    return mailpit.get("/api/v1/message/" + id + "/html-check");
  }
}
