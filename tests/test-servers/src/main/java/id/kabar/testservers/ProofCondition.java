package id.kabar.testservers;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips an {@link OnlyInProof} test without {@code -Dkabar.prove=true}, or if {@code
 * kabar.prove.name} names another proof.
 */
final class ProofCondition implements ExecutionCondition {

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return findAnnotation(context.getElement(), OnlyInProof.class)
        .map(OnlyInProof::name)
        .filter(proof -> !isRunning(proof, context))
        .map(proof -> ConditionEvaluationResult.disabled("./kabar prove " + proof))
        .orElseGet(() -> ConditionEvaluationResult.enabled(null));
  }

  private static boolean isRunning(String proof, ExtensionContext context) {
    return context.getConfigurationParameter("kabar.prove", Boolean::parseBoolean).orElse(false)
        && context.getConfigurationParameter("kabar.prove.name").orElse(proof).equals(proof);
  }
}
