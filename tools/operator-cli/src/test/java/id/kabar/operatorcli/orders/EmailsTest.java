package id.kabar.operatorcli.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_OUT)
class EmailsTest {

  private static final String PAGE =
      """
      {"emails":[
        {"at":"2026-12-01T00:00:00Z","kind":"receipt","orderNumber":"100%s","resend":true,
         "recipient":"a***@a-very-long-domain.of-a-customer.example","label":"Delivered"},
        {"at":"2026-12-01T00:00:00Z","kind":"low-stock","key":"LONG","orderId":"its-id","label":"Waiting"}],
       "rejectedReports":[{"id":7,"orderNumber":"INV/9","at":"2026-12-01T00:00:00Z","detail":"totalAmount is required"}],
       "note":"A note.","next":"1_2"}
      """
          .replace("LONG", "k".repeat(200));

  @Test
  void printsShortRowsAndTheWayToTheNextPage() throws IOException {
    try (var deployment = new FakeDeployment(PAGE)) {
      String output = deployment.kabar("emails").output();

      assertThat(output)
          .containsSubsequence("receipt (resent)", "100%s", "a***@a-very-long-doma...", "Delivered")
          .containsSubsequence("low-stock", "its-id", "Waiting")
          .containsSubsequence("INV/9", "totalAmount is required", "A note.", "--after 1_2");
      assertThat(output.lines()).allMatch(line -> line.length() <= 100);
    }
  }

  @Test
  void passesItsFiltersOnAndPrintsJson() throws IOException {
    try (var deployment = new FakeDeployment(PAGE)) {
      String command =
          "emails --attention --refused --state bounced --kind a&b --since 2026-12-01T00:00:00Z";

      assertThat(deployment.kabar((command + " --json").split(" ")).output())
          .contains("\"next\" : \"1_2\"");
      assertThat(deployment.requests())
          .singleElement()
          .asString()
          .startsWith("GET /emails?")
          .contains("attention=true", "refused=true", "state=bounced")
          .contains("kind=a%26b", "since=2026-12-01T00%3A00");
    }
  }

  @Test
  void orderSuggestsWhatASearchFindsAndSendsNothing() throws IOException {
    String matches =
        "{\"matches\":[{\"id\":\"its-id\",\"at\":\"2026-12-01T00:00:00Z\",\"orderNumber\":\"INV/1\"}]}";
    try (var deployment =
        new FakeDeployment(request -> request.startsWith("GET /search") ? matches : "{}")) {
      var result = deployment.kabar("order", "#inv/1", "--resend", "--reason", "lost");

      assertThat(result.code()).isOne();
      assertThat(result.errors()).containsSubsequence("No order has", "its-id", "order INV/1");
      assertThat(deployment.requests()).allMatch(request -> request.startsWith("GET"));
    }
  }

  @Test
  void bothCommandsOfferTheSameNameAtOtherDomains() throws IOException {
    String found =
        """
        {"otherDomains":[{"id":"its-id","kind":"message","key":"k","at":"2026-12-01T00:00:00Z",
          "latest":{"recipient":"r***@gmial.com","label":"Bounced","subject":"100%s off","ccOrBcc":true}}]}
        """;
    try (var deployment =
        new FakeDeployment(
            request -> request.startsWith("GET /search?q=rina%40") ? found : "{\"orders\":[]}")) {
      var order = deployment.kabar("order", "rina@gmail.com");

      assertThat(order.code()).isZero();
      assertThat(order.output()).doesNotContain("its-id");
      assertThat(List.of(order.errors(), deployment.kabar("emails", "rina@gmail.com").output()))
          .allSatisfy(
              text ->
                  assertThat(text)
                      .containsSubsequence(
                          "another person's",
                          "its-id",
                          "r***@gmial.com (Cc or Bcc)",
                          "Bounced",
                          "100%s off"));
    }
  }

  @Test
  void searchShowsReferencesAndStatesButNoGeneratedKeys() throws IOException {
    String found =
        """
        {"matches":[{"id":"m-1","kind":"message","key":"paid:9f86d081884c7d65","reference":"1042","at":"2026-12-01T00:00:00Z"},
                    {"id":"m-2","kind":"low-stock","key":"SKU-202701020001000017","at":"2026-12-01T00:00:00Z"},
                    {"id":"o-1","orderNumber":"7","mostUrgent":{"label":"Bounced"},"at":"2026-12-01T00:00:00Z"}]}
        """;
    try (var deployment = new FakeDeployment(found)) {
      assertThat(deployment.kabar("emails", "rina").output())
          .containsSubsequence(
              "m-1  message, reference 1042", "'SKU-202701020001000017'", "order 7", "Bounced")
          .doesNotContain("9f86");
    }
  }

  @Test
  void searchShowsTheAddressThatTheStateIsAbout() throws IOException {
    String found =
        """
        {"matches":[{"id":"o-1","orderNumber":"7","recipient":"j***@example.com","at":"2026-12-01T00:00:00Z",
                     "mostUrgent":{"label":"Sent","recipient":"j***@exampel.com","beforeCorrection":true}}]}
        """;
    try (var deployment = new FakeDeployment(found)) {
      assertThat(deployment.kabar("emails", "joko").output())
          .contains("j***@exampel.com (old address)  Sent");
    }
  }

  @Test
  void searchRejectsAFilter() throws IOException {
    try (var deployment = new FakeDeployment(PAGE)) {
      assertThat(deployment.kabar("emails", "rina", "--attention").errors())
          .contains("A search has no filters");
      assertThat(deployment.requests()).isEmpty();
    }
  }
}
