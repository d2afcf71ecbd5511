package id.kabar.testservers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A test that runs only in {@code ./kabar prove}, which selects it by its tag. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("scenario")
@EnabledIfSystemProperty(
    named = "kabar.prove",
    matches = "true",
    disabledReason = "./kabar prove scenarios containers one-server")
public @interface LongScenario {

  /** The cheaper test classes that cover the same code in every CI run. */
  String[] coveredBy();
}
