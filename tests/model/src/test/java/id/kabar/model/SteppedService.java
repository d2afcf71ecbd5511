package id.kabar.model;

import static org.mockito.Mockito.mock;
import static org.springframework.scheduling.config.TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

import id.kabar.support.tasks.TaskFailure;
import jakarta.servlet.Filter;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.LifecycleProcessor;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Controller;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.context.support.GenericWebApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A service's beans and routes without any of its threads, so that nothing happens by chance. */
final class SteppedService implements AutoCloseable {

  /** An HTTP response. */
  record Reply(int status, JsonNode body) {
    boolean succeeded() {
      return status < 300;
    }

    boolean isProblem(String type) {
      return body.path("type").asString("").endsWith("/" + type);
    }

    JsonNode requireSuccess() {
      Guarantee.NO_ERROR.require(succeeded(), this::toString);
      return body;
    }
  }

  /** They hold no state of an instance, and are slow to create. */
  private static final Set<String> KEPT = Set.of("templates", "orderServiceClient");

  private final GenericWebApplicationContext context =
      new GenericWebApplicationContext(new MockServletContext());
  private final Map<String, Class<?>> components = new LinkedHashMap<>();
  private final MockMvc routes;

  /** Reads the module's own settings, and then the model's in {@code MODULE.properties}. */
  SteppedService(
      String module, String application, Map<String, Object> replacements, String... arguments) {
    new SpringApplicationBuilder(ClassUtils.resolveClassName(application, null))
        .contextFactory(_ -> context)
        .properties(
            "spring.config.location=file:%s/application.yaml,classpath:stepped.properties,classpath:%s.properties"
                .formatted(resourcesOf(module), module))
        .initializers(_ -> context.addBeanFactoryPostProcessor(_ -> replace(replacements)))
        .run(arguments);
    for (String name : beans().getBeanDefinitionNames()) {
      Class<?> type = beans().getType(name, false);
      if (type != null
          && type.getPackageName().startsWith(ClassUtils.getPackageName(application) + ".")
          && (!type.isRecord() || type.isAnnotationPresent(Component.class))
          && !type.isInterface()
          && !KEPT.contains(name)
          && !replacements.containsKey(name)) {
        components.put(name, ClassUtils.getUserClass(type));
      }
    }
    routes = MockMvcBuilders.webAppContextSetup(context).addFilters(ownFilters()).build();
  }

  /** Not on the class path, where both services have files of the same names. */
  static String resourcesOf(String module) {
    return "../../" + module + "/src/main/resources";
  }

  private void replace(Map<String, Object> replacements) {
    beans().setAllowBeanDefinitionOverriding(true);
    beans().removeBeanDefinition(SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME);
    beans().removeBeanDefinition("scheduledBeanLazyInitializationExcludeFilter");
    define("lifecycleProcessor", mock(LifecycleProcessor.class));
    replacements.forEach(this::define);
    // Spring MVC would keep a singleton, and with it the state from before a crash.
    for (String name : beans().getBeanDefinitionNames()) {
      if (beans().getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
          && bean.getMetadata().isAnnotated(Controller.class.getName())) {
        bean.setScope(BeanDefinition.SCOPE_PROTOTYPE);
      }
    }
  }

  private void define(String name, Object bean) {
    var definition = new RootBeanDefinition(bean.getClass());
    definition.setInstanceSupplier(() -> bean);
    definition.setPrimary(true);
    beans().registerBeanDefinition(name, definition);
  }

  /** Without Spring Security's: every caller is an operator. */
  private Filter[] ownFilters() {
    return components.keySet().stream()
        .filter(name -> Filter.class.isAssignableFrom(components.get(name)))
        .map(name -> context.getBean(name, Filter.class))
        .sorted(AnnotationAwareOrderComparator.INSTANCE)
        .toArray(Filter[]::new);
  }

  DefaultListableBeanFactory beans() {
    return context.getDefaultListableBeanFactory();
  }

  /** Discards everything that the instance has in memory. Each bean is created again when used. */
  void crash() {
    components.keySet().forEach(beans()::destroySingleton);
  }

  /** Runs each {@code @Scheduled} method of the selected classes once. */
  void runScheduled(Predicate<Class<?>> selected) {
    components.forEach(
        (name, type) ->
            Stream.of(ReflectionUtils.getDeclaredMethods(type))
                .filter(
                    method -> method.isAnnotationPresent(Scheduled.class) && selected.test(type))
                .sorted(Comparator.comparing(Method::getName))
                .forEach(method -> run(method, context.getBean(name))));
  }

  /** A task may fail only because the model has made a server unavailable. */
  private static void run(Method task, Object component) {
    ReflectionUtils.makeAccessible(task);
    try {
      ReflectionUtils.invokeMethod(task, component);
    } catch (RuntimeException e) {
      if (TaskFailure.of(e).kind() != TaskFailure.Kind.OUTAGE) {
        throw e;
      }
    }
  }

  void runScheduled(String className) {
    runScheduled(type -> type.getSimpleName().equals(className));
  }

  JsonNode get(String path) {
    Reply reply = call(HttpMethod.GET, path, new byte[0], HttpHeaders.EMPTY);
    Guarantee.NO_ERROR.require(reply.succeeded(), () -> "GET " + path + ": " + reply);
    return reply.body();
  }

  /** The service may reject the request for the current state, but not as invalid. */
  Reply post(String path, Map<String, ?> body) {
    return post(path, body, HttpHeaders.EMPTY);
  }

  Reply post(String path, Map<String, ?> body, HttpHeaders headers) {
    Reply reply = call(HttpMethod.POST, path, JsonMapper.shared().writeValueAsBytes(body), headers);
    Guarantee.NO_ERROR.require(
        reply.status() != 400 && reply.status() != 500, () -> "POST " + path + ": " + reply);
    return reply;
  }

  private Reply call(HttpMethod method, String path, byte[] body, HttpHeaders headers) {
    MockHttpServletResponse response = exchange(method, URI.create(path), body, headers);
    return new Reply(
        response.getStatus(), JsonMapper.shared().readTree(response.getContentAsByteArray()));
  }

  MockHttpServletResponse exchange(HttpMethod method, URI uri, byte[] body) {
    return exchange(method, uri, body, HttpHeaders.EMPTY);
  }

  private MockHttpServletResponse exchange(
      HttpMethod method, URI uri, byte[] body, HttpHeaders headers) {
    var request =
        MockMvcRequestBuilders.request(method, uri)
            .servletPath(uri.getPath())
            .headers(headers)
            .principal(() -> "operator")
            .with(
                each -> {
                  each.addUserRole("OPERATOR");
                  return each;
                });
    if (body.length > 0) {
      request.contentType(MediaType.APPLICATION_JSON).content(body);
    }
    try {
      return routes.perform(request).andReturn().getResponse();
    } catch (Exception e) {
      throw new IllegalStateException(method + " " + uri + " failed", e);
    }
  }

  @Override
  public void close() {
    context.close();
  }
}
