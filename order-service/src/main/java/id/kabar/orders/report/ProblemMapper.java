package id.kabar.orders.report;

import java.util.Optional;
import org.springframework.http.ProblemDetail;

/** Gives a feature's exceptions the problems that its routes return. */
public interface ProblemMapper {

  /** Returns nothing for an exception that is not one of the feature's rejections. */
  Optional<ProblemDetail> problemOf(RuntimeException failure);
}
