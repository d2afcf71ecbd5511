package id.kabar.testservers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** A test that runs only in a proof of {@code ./kabar prove}, and in neither tier. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("proof")
@Tag("slow")
@ExtendWith(ProofCondition.class)
public @interface OnlyInProof {

  /** The proof, as {@code ./kabar prove --list} names it. */
  String name();

  /** On a class, the methods that also run in the slow tier. They may be inherited. */
  String[] except() default {};

  /** The cheaper test classes that cover the same code in every CI run. */
  String[] coveredBy() default {};
}
