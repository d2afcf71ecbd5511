package id.kabar.orders.api;

import java.util.Optional;
import org.springframework.http.ProblemDetail;

/** Maps rejections to problems, for responses and for rows of the shop's outbox. */
public interface ProblemMapper {

  /** Returns nothing for an exception that is not a rejection. */
  Optional<ProblemDetail> problemOf(Exception failure);

  /** Whether the rejection only says that an earlier request has had the wanted effect. */
  boolean isRepeat(Exception rejection);
}
