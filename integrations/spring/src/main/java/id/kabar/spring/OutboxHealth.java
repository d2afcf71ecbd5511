package id.kabar.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.ClassUtils;

/**
 * Shows the latest finding of {@link WaitingEmails} as a health indicator, if Actuator is present.
 * It is a proxy, because that interface has different packages in Spring Boot 3 and 4.
 */
final class OutboxHealth<T> implements FactoryBean<T> {

  private final @Nullable Class<T> type;
  private final ObjectProvider<WaitingEmails> waiting;

  private OutboxHealth(@Nullable Class<T> type, ObjectProvider<WaitingEmails> waiting) {
    this.type = type;
    this.waiting = waiting;
  }

  static OutboxHealth<?> of(ObjectProvider<WaitingEmails> waiting) {
    for (String name :
        List.of(
            "org.springframework.boot.health.contributor.HealthIndicator",
            "org.springframework.boot.actuate.health.HealthIndicator")) {
      if (ClassUtils.isPresent(name, null)) {
        return new OutboxHealth<>(ClassUtils.resolveClassName(name, null), waiting);
      }
    }
    return new OutboxHealth<>(null, waiting);
  }

  @Override
  public @Nullable Class<?> getObjectType() {
    return type;
  }

  @Override
  public @Nullable T getObject() {
    return type == null
        ? null
        : type.cast(
            Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::invoke));
  }

  private Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.isDefault()) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    return switch (method.getName()) {
      case "health" -> health(method.getReturnType());
      case "equals" -> isSame(proxy, arguments[0]);
      default -> method.invoke(this, arguments);
    };
  }

  @SuppressWarnings("ReferenceEquality") // this implements the proxy's equals
  private static boolean isSame(Object proxy, Object other) {
    return proxy == other;
  }

  private Object health(Class<?> health) throws ReflectiveOperationException {
    WaitingEmails.Finding finding = waiting.getObject().latest();
    var status = finding == null ? WaitingEmails.Status.UNCHECKED : finding.status();
    Object builder = health.getMethod("status", String.class).invoke(null, status.name());
    if (finding != null) {
      var details =
          Map.of("message", finding.message(), "checkedAt", finding.checkedAt().toString());
      builder.getClass().getMethod("withDetails", Map.class).invoke(builder, details);
    }
    return builder.getClass().getMethod("build").invoke(builder);
  }
}
