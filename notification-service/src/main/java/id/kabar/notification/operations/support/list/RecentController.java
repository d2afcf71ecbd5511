package id.kabar.notification.operations.support.list;

import id.kabar.notification.web.Problems;
import id.kabar.notification.web.TechnicalCauses;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The two ways to a history: the list of recent emails, and search. */
@RestController
class RecentController {

  private static final int MAX_LIMIT = 100;

  private final RecentEmails emails;
  private final TextSearch search;
  private final Attention attention;
  private final EmailsPerDay perDay;

  RecentController(
      RecentEmails emails, TextSearch search, Attention attention, EmailsPerDay perDay) {
    this.emails = emails;
    this.search = search;
    this.attention = attention;
    this.perDay = perDay;
  }

  @Operation(operationId = "listEmails", summary = "List emails, the newest first")
  @GetMapping("/emails")
  EmailPage list(
      @RequestParam(defaultValue = "") String state,
      @RequestParam(defaultValue = "") String kind,
      @RequestParam(defaultValue = "") String since,
      @RequestParam(defaultValue = "") String until,
      @RequestParam @Nullable Integer days,
      @RequestParam(defaultValue = "") String nextActor,
      @RequestParam(defaultValue = "false") boolean attention,
      @RequestParam(defaultValue = "false") boolean refused,
      @RequestParam(defaultValue = "") String after,
      @RequestParam(defaultValue = "50") int limit,
      HttpServletRequest request) {
    Problems.within("limit", limit, MAX_LIMIT);
    if (days != null && !since.isEmpty()) {
      throw Problems.badRequest("days: takes the place of since; omit one of the two");
    }
    String start = days == null ? since : perDay.startOfLast(days).toString();
    return emails.page(
        EmailFilter.read(state, kind, start, until, nextActor, attention, refused),
        after.isEmpty() ? null : Position.parse(after),
        limit,
        Problems.maySeeCustomerData(request),
        TechnicalCauses.areShownTo(request.getUserPrincipal()));
  }

  @Operation(operationId = "countAttention", summary = "Count what a person must act on")
  @GetMapping("/emails/attention")
  Attention.Count attention() {
    return attention.count();
  }

  @Operation(summary = "Count sent and failed emails per day")
  @GetMapping("/emails/daily")
  EmailsPerDay.DailyCounts countEmailsPerDay() {
    return perDay.counts();
  }

  @Operation(
      operationId = "search",
      summary = "Find orders and requested emails by number, address, tracking number, key or id")
  @GetMapping("/search")
  TextSearch.SearchResult search(
      @RequestParam(defaultValue = "") String q, HttpServletRequest request) {
    return search.find(q, Problems.maySeeCustomerData(request));
  }
}
