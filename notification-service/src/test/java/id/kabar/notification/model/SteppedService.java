package id.kabar.notification.model;

import static org.mockito.Mockito.mock;
import static org.springframework.scheduling.config.TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

import id.kabar.notification.orderservice.CorrectedOrders;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.LifecycleProcessor;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** notification-service's beans without any of its threads, so that nothing happens by chance. */
final class SteppedService implements AutoCloseable {

  private static final List<String> CONTROLLERS =
      List.of(
          "replayController", "historyController", "erasureController", "reconciliationController");

  /** They hold no state of an instance, and are slow to create. */
  private static final Set<String> KEPT = Set.of("templates", "orderServiceClient");

  private final ConfigurableApplicationContext context;
  private final Set<String> replaced;

  private MockMvc operatorApi;

  SteppedService(Map<String, Object> replacements, String... settings)
      throws ClassNotFoundException {
    replaced = replacements.keySet();
    context =
        new SpringApplicationBuilder(
                Class.forName("id.kabar.notification.NotificationServiceApplication"))
            .web(WebApplicationType.NONE)
            .lazyInitialization(true)
            .initializers(
                starting -> {
                  TestPropertyValues.of(settings)
                      .and(
                          "spring.flyway.enabled=false",
                          "spring.main.keep-alive=false",
                          "management.endpoint.health.validate-group-membership=false",
                          "management.endpoints.access.default=none")
                      .applyTo(starting);
                  starting.addBeanFactoryPostProcessor(
                      beans -> replace((DefaultListableBeanFactory) beans, replacements));
                })
            .run();
  }

  private static void replace(DefaultListableBeanFactory beans, Map<String, Object> replacements) {
    beans.setAllowBeanDefinitionOverriding(true);
    beans.removeBeanDefinition(SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME);
    define(beans, "lifecycleProcessor", mock(LifecycleProcessor.class));
    replacements.forEach((name, bean) -> define(beans, name, bean));
  }

  private static void define(DefaultListableBeanFactory beans, String name, Object bean) {
    var definition = new RootBeanDefinition(bean.getClass());
    definition.setInstanceSupplier(() -> bean);
    definition.setPrimary(true);
    beans.registerBeanDefinition(name, definition);
  }

  DefaultListableBeanFactory beans() {
    return (DefaultListableBeanFactory) context.getBeanFactory();
  }

  /** Discards everything that the instance has in memory. Each bean is created again when used. */
  void crash() {
    operatorApi = null;
    Stream.of(beans().getSingletonNames())
        .filter(name -> !KEPT.contains(name) && !replaced.contains(name))
        .filter(this::isComponent)
        .toList()
        .forEach(beans()::destroySingleton);
  }

  private boolean isComponent(String name) {
    Class<?> type = beans().getType(name, false);
    return type != null
        && type.getPackageName().startsWith("id.kabar.notification.")
        && !type.isRecord();
  }

  /** This cache follows the real clock. */
  void expireCaches() {
    ReflectionTestUtils.setField(
        beans().getBean(CorrectedOrders.class), "refreshAt", System.nanoTime());
  }

  JsonNode get(String path) throws Exception {
    return JsonMapper.shared()
        .readTree(call(MockMvcRequestBuilders.get(path)).getContentAsString());
  }

  /** Returns false if the service has rejected the request for the current state. */
  boolean post(String path, Map<String, ?> body) throws Exception {
    return call(MockMvcRequestBuilders.post(path)
                .contentType(MediaType.APPLICATION_JSON)
                .content(JsonMapper.shared().writeValueAsBytes(body)))
            .getStatus()
        < 300;
  }

  private MockHttpServletResponse call(MockHttpServletRequestBuilder request) throws Exception {
    if (operatorApi == null) {
      operatorApi =
          MockMvcBuilders.standaloneSetup(CONTROLLERS.stream().map(context::getBean).toArray())
              .setControllerAdvice(context.getBean("problemAdvice"))
              .build();
    }
    var response =
        operatorApi.perform(request.principal(() -> "operator")).andReturn().getResponse();
    if (response.getStatus() == 400 || response.getStatus() >= 500) {
      throw new IllegalStateException(response.getStatus() + " " + response.getContentAsString());
    }
    return response;
  }

  @Override
  public void close() {
    context.close();
  }
}
