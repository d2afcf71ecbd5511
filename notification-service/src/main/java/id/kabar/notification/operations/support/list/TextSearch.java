package id.kabar.notification.operations.support.list;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.operations.support.list.EmailPage.ListedEmail;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.status.EmailStatuses;
import id.kabar.notification.web.MaskedAddress;
import id.kabar.notification.web.Problems;
import id.kabar.support.database.SqlFile;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponseException;

/** Finds orders, requested emails and rejected reports by one text. order-service interprets it. */
@Component
class TextSearch {

  private static final String ORDER_OF_EMAIL = SqlFile.read(TextSearch.class, "order-of-email.sql");

  private static final int MAX_LENGTH = 300;

  private static final Pattern ID =
      Pattern.compile("\\W*(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})\\W*");

  /**
   * The exact matches come first.
   *
   * @param more whether a longer text would find further matches
   * @param otherDomains if an address has no match: those of its name, possibly another person's
   * @param partialAddresses false if only whole addresses were compared
   */
  record SearchResult(
      List<SearchMatch> matches,
      List<OpenReport> rejectedReports,
      boolean moreRejectedReports,
      boolean more,
      List<SearchMatch> otherDomains,
      boolean moreOtherDomains,
      boolean partialAddresses) {}

  /**
   * An order, or a requested email if it has a kind and a key. Its id leads to its history.
   *
   * @param recipient masked; null if it was erased
   * @param matchedBy ID, ORDER_NUMBER, ADDRESS, REFERENCE, KEY or TRACKING_NUMBER
   * @param exact false if only the beginning matches
   * @param latest of an email: its row in the list, or that of its latest resend
   * @param mostUrgent of an order: an email that needs a person, or else waits, or else the latest
   * @param pruned whether it is an order without a stored email, and older than the retained
   *     history
   */
  record SearchMatch(
      UUID id,
      @Nullable String orderNumber,
      @Nullable String kind,
      @Nullable String key,
      @Nullable String reference,
      @Nullable String recipient,
      Instant at,
      String matchedBy,
      boolean exact,
      @Nullable ListedEmail latest,
      @Nullable ListedEmail mostUrgent,
      boolean pruned) {

    static SearchMatch of(
        OrderDirectory.Match match,
        @Nullable ListedEmail latest,
        @Nullable ListedEmail mostUrgent,
        EmailStatuses statuses) {
      return new SearchMatch(
          match.id(),
          match.orderNumber(),
          match.kind(),
          match.key(),
          match.reference(),
          match.recipient() == null ? null : MaskedAddress.of(match.recipient()),
          match.createdAt(),
          match.matchedBy(),
          match.exact(),
          latest,
          mostUrgent,
          match.key() == null
              && mostUrgent == null
              && statuses.isBeyondRetention(match.createdAt()));
    }
  }

  private final OrderDirectory orders;
  private final JdbcClient jdbc;
  private final FoundRows rows;
  private final EmailStatuses statuses;

  TextSearch(OrderDirectory orders, JdbcClient jdbc, FoundRows rows, EmailStatuses statuses) {
    this.orders = orders;
    this.jdbc = jdbc;
    this.rows = rows;
    this.statuses = statuses;
  }

  /** Without the right to see customer data, a caller must not spell out a masked address. */
  SearchResult find(String text, boolean customerData) {
    if (text.isBlank() || text.length() > MAX_LENGTH) { // a longer one may not fit into a URL
      throw invalid();
    }
    OrderDirectory.Matches found = search(text, customerData);
    if (found.matches().isEmpty()) { // order-service does not know the ids of resends and copies
      found = orderOfEmail(text).map(order -> search(order.toString(), customerData)).orElse(found);
    }
    return new SearchResult(
        describe(found.matches(), customerData),
        found.rejectedReports().stream().map(OpenReport::of).toList(),
        found.moreRejectedReports(),
        found.more(),
        describe(found.otherDomains(), customerData),
        found.moreOtherDomains(),
        found.partialAddresses());
  }

  private List<SearchMatch> describe(List<OrderDirectory.Match> matches, boolean subjects) {
    List<Found> emails =
        matches.stream()
            .filter(it -> it.eventId() != null)
            .map(
                it ->
                    new Found(it.id(), requireNonNull(it.eventId()), it.orderId(), it.createdAt()))
            .toList();
    var latest = rows.of(emails, subjects);
    List<UUID> orderIds =
        matches.stream().filter(it -> it.key() == null).map(OrderDirectory.Match::id).toList();
    var urgent = rows.mostUrgentOf(orderIds, subjects);
    return matches.stream()
        .map(it -> SearchMatch.of(it, latest.get(it.id()), urgent.get(it.id()), statuses))
        .sorted(
            Comparator.comparing((SearchMatch it) -> !it.exact())
                .thenComparing(it -> it.latest() != null && it.latest().ccOrBcc()))
        .toList();
  }

  private OrderDirectory.Matches search(String text, boolean partialAddresses) {
    try {
      return orders.search(text, partialAddresses);
    } catch (OrderServiceException e) {
      throw e.status() == 400 ? invalid() : new OrderLookupFailed(e.getMessage(), false);
    }
  }

  private Optional<UUID> orderOfEmail(String text) {
    Matcher id = ID.matcher(text);
    return id.matches()
        ? jdbc.sql(ORDER_OF_EMAIL)
            .param("email", UUID.fromString(id.group(1)))
            .query(UUID.class)
            .optional()
        : Optional.empty();
  }

  private static ErrorResponseException invalid() {
    return Problems.badRequest(
        "q: must be an order number, an address, a tracking number, a key or an id, on one line of at most "
            + MAX_LENGTH
            + " characters");
  }
}
