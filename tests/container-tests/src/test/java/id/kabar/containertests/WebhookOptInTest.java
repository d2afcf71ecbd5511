package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The webhook port is closed by default, and opting in exposes that port only. */
@Tag("slow")
class WebhookOptInTest {

  private static final String NAME = "notification-webhooks";

  @Test
  void productionOverlayExposesThePortOnlyWithTheComponent() {
    assertThat(Manifests.rendered(Manifests.PRODUCTION).objects().toString())
        .doesNotContain("9083");

    Manifests manifests = Manifests.productionWith("webhooks");
    JsonNode pod = manifests.get("Deployment", "notification-service").at("/spec/template");
    JsonNode service = manifests.get("Service", NAME).path("spec");
    JsonNode port = pod.at("/spec/containers/0/ports/1");
    JsonNode backend =
        manifests.get("Ingress", NAME).at("/spec/rules/0/http/paths/0/backend/service");

    assertThat(port.path("containerPort").asInt()).isEqualTo(9083);
    assertThat(pod.at("/metadata/labels").properties())
        .containsAll(service.path("selector").properties());
    assertThat(service.findValues("targetPort")).containsExactly(port.path("name"));
    assertThat(backend.path("name").asString()).isEqualTo(NAME);
    assertThat(backend.at("/port/name")).isEqualTo(service.at("/ports/0/name"));
    assertThat(manifests.get("NetworkPolicy", NAME).findValues("port"))
        .containsExactly(port.path("containerPort"));
  }

  @Test
  void composePublishesThePortOnLoopbackOnlyWithTheExtraFile() {
    assertThat(Checkout.read("compose.yaml")).doesNotContain(":9083\"");

    JsonNode extra =
        Manifests.documents(Checkout.read("compose.webhooks.yaml")).toList().getFirst();

    assertThat(extra.at("/services/notification-service/ports/0").asString())
        .contains("127.0.0.1")
        .endsWith(":9083");
  }
}
