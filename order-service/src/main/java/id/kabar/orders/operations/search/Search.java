package id.kabar.orders.operations.search;

import static java.util.Comparator.comparing;

import id.kabar.orders.intake.rejection.RejectedReport;
import id.kabar.orders.intake.rejection.RejectedReports;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Finds orders, requested emails and rejected reports by anything that identifies them. */
@Component
class Search {

  static final int MAX_MATCHES = 20;

  @Schema(name = "SearchResult")
  record Result(
      List<Match> matches,
      List<RejectedReport> rejectedReports,
      @Schema(description = "Whether `rejectedReports` is full, so that more may match")
          boolean moreRejectedReports,
      @Schema(description = "Whether more orders or emails may match") boolean more,
      @Schema(description = "If an address has no match: those of its name at other domains")
          List<Match> otherDomains,
      @Schema(description = "Whether more may match at other domains") boolean moreOtherDomains,
      @Schema(description = "False unless requested, and while their indexes are being built")
          boolean partialAddresses) {}

  private final JdbcClient jdbc;
  private final RejectedReports rejected;

  Search(JdbcClient jdbc, RejectedReports rejected) {
    this.jdbc = jdbc;
    this.rejected = rejected;
  }

  @Transactional(readOnly = true)
  Result find(SearchText text, boolean partialAddresses) {
    jdbc.sql(SearchSql.USE_INDEXES).query().singleRow();
    boolean indexed = jdbc.sql(SearchSql.ADDRESSES_ARE_INDEXED).query(Boolean.class).single();
    List<EmailAddress> addresses = text.addresses();
    var found = new Found();
    text.id().ifPresent(id -> found.add(byId(id)));
    addresses.forEach(address -> found.add(byAddress(address, indexed)));
    for (String form : text.forms()) {
      found.add(byBeginning(Match.Field.ORDER_NUMBER, form));
      found.add(byBeginning(Match.Field.REFERENCE, form));
      found.add(byBeginning(Match.Field.KEY, form));
    }
    for (String form : text.trackingForms()) {
      found.add(byBeginning(Match.Field.TRACKING_NUMBER, form));
    }
    found.matches.sort(bestFirst(text));
    boolean partial = partialAddresses && indexed;
    var otherDomains = new Found();
    if (partial && addresses.isEmpty()) {
      text.addressBeginnings().forEach(form -> found.add(byBeginning(Match.Field.ADDRESS, form)));
      // Generated keys begin with anything, and would leave no room for these.
      found.matches.sort(
          comparing(it -> !it.exact() && it.matchedBy().compareTo(Match.Field.KEY) >= 0));
    }
    if (partial && found.matches.isEmpty()) {
      text.sameName().forEach(form -> otherDomains.add(byBeginning(Match.Field.ADDRESS, form)));
    }
    List<RejectedReport> reports = rejected.search(text.text(), text.forms());
    return new Result(
        found.first(),
        reports,
        reports.size() == RejectedReports.MAX_LISTED,
        found.mayHaveMore(),
        otherDomains.first(),
        otherDomains.mayHaveMore(),
        partial);
  }

  /** The rows of several queries, in which an order or email can occur many times. */
  private static final class Found {

    private final List<Match> matches = new ArrayList<>();
    private boolean cutOff;

    void add(List<Match> rows) {
      matches.addAll(rows);
      cutOff |= rows.size() > MAX_MATCHES;
    }

    List<Match> first() {
      return distinct().limit(MAX_MATCHES).toList();
    }

    boolean mayHaveMore() {
      return cutOff || distinct().count() > MAX_MATCHES;
    }

    private Stream<Match> distinct() {
      Map<UUID, Match> byId = new LinkedHashMap<>();
      matches.forEach(match -> byId.putIfAbsent(match.id(), match));
      return byId.values().stream();
    }
  }

  /** Of order numbers that differ only in case, the one that was typed comes first. */
  private static Comparator<Match> bestFirst(SearchText text) {
    return comparing((Match match) -> !match.exact())
        .thenComparing(Match::matchedBy)
        .thenComparing(match -> !text.text().equals(match.orderNumber()))
        .thenComparing(comparing(Match::createdAt).reversed());
  }

  private List<Match> byId(UUID id) {
    return jdbc.sql(SearchSql.BY_ID).param("id", id).query(Match.class).list();
  }

  private List<Match> byAddress(EmailAddress address, boolean indexed) {
    return jdbc.sql(SearchSql.BY_ADDRESS)
        .param("built", indexed)
        .param("spellings", address.spellings())
        .param("pattern", address.pattern())
        .param("limit", MAX_MATCHES + 1)
        .query(Match.class)
        .list();
  }

  private List<Match> byBeginning(Match.Field field, String text) {
    boolean address = field == Match.Field.ADDRESS;
    return jdbc.sql(address ? SearchSql.BY_BEGINNING_OF_ADDRESS : SearchSql.BY_BEGINNING)
        .param("field", field.name())
        .param("text", text)
        .param("after", SearchText.after(text))
        .param("limit", MAX_MATCHES + 1)
        .query(Match.class)
        .list();
  }
}
