package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.testservers.Browser;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
@DirtiesContext
@TestPropertySource(properties = "email.redirect-to=staging@toko.example")
class RedirectIT extends RunningService {

  @RegisterExtension static final Browser browser = new Browser();

  @Test
  void everyEmailGoesToTheTestMailboxAndOperatorsSeeThat() throws IOException {
    UUID event = UUID.randomUUID();
    UUID order = paidOrder(event);
    awaitSent(event);
    post("/email/test", "{\"to\":\"mü+1@example.com\"}").expect(200);

    assertThat(PROVIDER.all())
        .map(call -> JsonMapper.shared().readTree(call.getBodyAsString()))
        .map(
            email ->
                email.path("to").asString()
                    + " "
                    + email.at("/headers/X-Kabar-Original-To").asString(""))
        .contains(
            "staging@toko.example " + OrderPaidRecords.ADDRESS,
            "staging@toko.example m%C3%BC+1@example.com");
    assertThat(get("/orders/" + order).toString()).contains("went to the test mailbox");
    ORDERS.showsCorrection(order, "staging@toko.example");
    assertThat(get("/orders/" + order).at("/emails/0/beforeCorrection").asBoolean()).isTrue();
    ORDERS.showsCorrection(order, OrderPaidRecords.ADDRESS);
    assertThat(get("/orders/" + order).at("/emails/0/beforeCorrection").asBoolean()).isFalse();
    assertThat(get("/diagnostics").toString()).contains("redirected to staging@toko.example");
    browser.open("http://localhost:" + port + "/", "agent", "secret");
    browser.shows("#redirect", "redirected to staging@toko.example");
    browser.assertAccessible("redirect");
  }
}
