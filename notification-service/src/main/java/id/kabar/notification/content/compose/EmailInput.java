package id.kabar.notification.content.compose;

import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.orderservice.Listing;
import id.kabar.notification.orderservice.SharedLookup;
import id.kabar.notification.orderservice.attachment.SharedDownload;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * What an email is composed from: its event, and what is fetched for all emails of its claim.
 * Nothing is fetched before one of them needs it.
 *
 * @param listIds under which a correction or an erasure that concerns this email may be listed
 */
public record EmailInput(
    ParsedEvent event, List<UUID> listIds, SharedLookup lookup, SharedDownload download) {

  public static EmailInput alone(ParsedEvent event) {
    return together(List.of(event)).getFirst();
  }

  /** Returns the input of each event, in the same order. */
  public static List<EmailInput> together(List<ParsedEvent> events) {
    List<List<UUID>> ids = events.stream().map(Listing::idsOf).toList();
    var lookup = new SharedLookup(ids.stream().flatMap(List::stream).distinct().toList());
    List<SharedDownload> downloads = SharedDownload.of(events);
    return IntStream.range(0, events.size())
        .mapToObj(i -> new EmailInput(events.get(i), ids.get(i), lookup, downloads.get(i)))
        .toList();
  }
}
