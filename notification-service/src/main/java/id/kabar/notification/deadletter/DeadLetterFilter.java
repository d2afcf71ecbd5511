package id.kabar.notification.deadletter;

import id.kabar.notification.event.KnownKinds;
import id.kabar.notification.store.Cause;
import id.kabar.notification.web.Problems;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects dead letters. A null component matches everything.
 *
 * @param orderId the id of an order or of a standalone email
 * @param kind matches the order events and the requested emails of that kind
 * @param since the last failure was then or later
 * @param until the last failure was before then
 * @param copies true for only the shop's copies, false for all other emails
 */
public record DeadLetterFilter(
    @Nullable Cause cause,
    DeadLetter.@Nullable State state,
    @Nullable UUID orderId,
    @Nullable String kind,
    @Nullable Instant since,
    @Nullable Instant until,
    @Nullable List<Long> ids,
    @Nullable Boolean copies) {

  private static final int MAX_LISTED_IDS = 20;

  public DeadLetterFilter {
    if (kind != null && (kind.isBlank() || kind.chars().anyMatch(Character::isISOControl))) {
      throw Problems.badRequest("kind: must be the name of a kind of email, such as receipt");
    }
  }

  /** Restricts the filter to the state OPEN. */
  DeadLetterFilter unresolved() {
    return new DeadLetterFilter(
        cause, DeadLetter.State.OPEN, orderId, kind, since, until, ids, copies);
  }

  /** The arguments of the SQL function {@code matching_dead_letters}. */
  Map<String, @Nullable Object> parameters(KnownKinds kinds) {
    Map<String, @Nullable Object> parameters = new HashMap<>();
    parameters.put("cause", cause == null ? null : cause.name());
    parameters.put("state", state == null ? null : state.name());
    parameters.put("orderId", orderId);
    parameters.put("types", kind == null ? null : kinds.typesOf(kind).toArray(String[]::new));
    parameters.put("since", since == null ? null : since.atOffset(ZoneOffset.UTC));
    parameters.put("until", until == null ? null : until.atOffset(ZoneOffset.UTC));
    parameters.put("ids", ids == null ? null : ids.toArray(Long[]::new));
    parameters.put("copies", copies);
    return parameters;
  }

  /** Describes the filter for the audit trail. */
  public String describe() {
    var restrictions = new LinkedHashMap<String, @Nullable Object>();
    restrictions.put("state ", state);
    restrictions.put("cause ", cause);
    restrictions.put("order ", orderId);
    restrictions.put("kind ", kind);
    restrictions.put("copies ", copies);
    restrictions.put("since ", since);
    restrictions.put("until ", until);
    restrictions.put("ids ", ids == null || ids.size() > MAX_LISTED_IDS ? null : ids);
    restrictions.put(
        "number of ids ", ids == null || ids.size() <= MAX_LISTED_IDS ? null : ids.size());
    String words =
        restrictions.entrySet().stream()
            .filter(each -> each.getValue() != null)
            .map(each -> each.getKey() + each.getValue())
            .collect(Collectors.joining(", "));
    return words.isEmpty() ? "all dead letters" : words;
  }
}
