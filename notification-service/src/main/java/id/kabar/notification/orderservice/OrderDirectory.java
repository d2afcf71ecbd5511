package id.kabar.notification.orderservice;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.notification.event.Addresses;
import id.kabar.support.addresses.Reasons;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The look-ups in order-service that a person waits for: search, and the recipients of a list. */
@Component
public class OrderDirectory {

  /** Short, because a list is shown without these details rather than late. */
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(10);

  private static final int IDS_PER_REQUEST = 100;

  /** At most 20 matches, the exact ones first. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Matches(
      List<Match> matches,
      List<RejectedReport> rejectedReports,
      boolean moreRejectedReports,
      boolean more,
      List<Match> otherDomains,
      boolean moreOtherDomains,
      boolean partialAddresses) {}

  /** An order, or a requested email if it has a kind and a key. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Match(
      UUID id,
      @Nullable UUID eventId,
      @Nullable UUID orderId,
      @Nullable String orderNumber,
      @Nullable String kind,
      @Nullable String key,
      @Nullable String reference,
      @Nullable String recipient,
      Instant createdAt,
      String matchedBy,
      boolean exact) {}

  /** Omits unknown ids. An erased address is null. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Recipients(List<OrderRecipient> orders, List<EmailRecipient> emails) {

    public static final Recipients NONE = new Recipients(List.of(), List.of());

    public Optional<OrderRecipient> order(UUID id) {
      return orders.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    public Optional<EmailRecipient> email(UUID eventId) {
      return emails.stream().filter(each -> each.eventId().equals(eventId)).findFirst();
    }
  }

  /** The former addresses are sorted oldest first. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record OrderRecipient(
      UUID id,
      @Nullable String orderNumber,
      @Nullable String address,
      List<FormerAddress> formerAddresses) {

    /** The address with this hash, or else the one that the order had at this time. */
    public @Nullable String addressOf(@Nullable Short hash, Instant time) {
      String then = addressAt(time);
      if (hash == null || (then != null && Addresses.hasHash(then, hash))) {
        return then;
      }
      return Stream.concat(
              Stream.ofNullable(address),
              formerAddresses.stream().flatMap(each -> Stream.ofNullable(each.address())))
          .filter(each -> Addresses.hasHash(each, hash))
          .findFirst()
          .orElse(then);
    }

    private @Nullable String addressAt(Instant time) {
      for (FormerAddress former : formerAddresses) {
        if (time.isBefore(former.until())) {
          return former.address();
        }
      }
      return address;
    }
  }

  /** The address is null if order-service no longer knows it. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record FormerAddress(@Nullable String address, Instant until) {}

  /** A requested email goes to its order's customer, or to a recipient of its own. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record EmailRecipient(
      UUID eventId,
      String kind,
      String key,
      @Nullable String reference,
      boolean toCustomer,
      @Nullable String recipient,
      boolean message,
      @JsonProperty("private") boolean isPrivate,
      @Nullable String subject,
      boolean ccOrBcc,
      @Nullable String messageId) {

    /** Includes the characters that reverse the text after them. */
    private static final Pattern CONTROLS =
        Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]+");

    /** The subject as one line without addresses; null if it is blank. */
    public @Nullable String shownSubject() {
      String line = subject == null ? "" : CONTROLS.matcher(subject).replaceAll(" ").strip();
      return line.isEmpty() ? null : Reasons.masked(line);
    }
  }

  private final OrderServiceClient client;

  OrderDirectory(OrderServiceClient client) {
    this.client = client;
  }

  /** Throws {@link OrderServiceException} with the status 400 if the text is invalid. */
  public Matches search(String text, boolean partialAddresses) {
    String path = "/search?q={text}&partialAddresses=" + partialAddresses;
    return client.list(Matches.class, SEARCH_TIMEOUT, path, text);
  }

  /** Takes the ids of orders and the event ids of requested emails. */
  public Recipients recipients(Collection<UUID> ids) {
    var all = new Recipients(new ArrayList<>(), new ArrayList<>());
    for (List<UUID> part : ids.stream().gather(Gatherers.windowFixed(IDS_PER_REQUEST)).toList()) {
      String list = part.stream().map(UUID::toString).collect(joining(","));
      Recipients found =
          client.list(Recipients.class, LIST_TIMEOUT, "/search/recipients?ids={ids}", list);
      all.orders().addAll(found.orders());
      all.emails().addAll(found.emails());
    }
    return all;
  }

  public RejectedReports rejectedReports() {
    return client.list(RejectedReports.class, LIST_TIMEOUT, "/rejected-reports");
  }
}
