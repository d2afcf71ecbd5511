package id.kabar.testservers;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.util.ReflectionUtils;

/**
 * Skips an {@link OnlyInProof} test without {@code -Dkabar.prove=true}, or if {@code
 * kabar.prove.name} names another proof.
 */
final class ProofCondition implements ExecutionCondition {

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return findAnnotation(context.getElement(), OnlyInProof.class)
        .or(() -> findAnnotation(context.getTestClass(), OnlyInProof.class))
        .filter(proof -> !isRunning(proof, context) && !isExcepted(proof, context))
        .map(proof -> ConditionEvaluationResult.disabled("./kabar prove " + proof.name()))
        .orElseGet(() -> ConditionEvaluationResult.enabled(null));
  }

  private static boolean isRunning(OnlyInProof proof, ExtensionContext context) {
    return context.getConfigurationParameter("kabar.prove", Boolean::parseBoolean).orElse(false)
        && context
            .getConfigurationParameter("kabar.prove.name")
            .map(proof.name()::equals)
            .orElse(true);
  }

  private static boolean isExcepted(OnlyInProof proof, ExtensionContext context) {
    List<String> excepted = List.of(proof.except());
    Method[] methods = ReflectionUtils.getAllDeclaredMethods(context.getRequiredTestClass());
    if (!Stream.of(methods).map(Method::getName).toList().containsAll(excepted)) {
      throw new IllegalStateException(
          "@OnlyInProof excepts a method that does not exist: " + excepted);
    }
    return context
        .getTestMethod()
        .map(Method::getName)
        .map(excepted::contains)
        .orElse(!excepted.isEmpty());
  }
}
