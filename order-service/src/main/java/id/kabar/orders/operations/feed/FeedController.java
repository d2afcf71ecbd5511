package id.kabar.orders.operations.feed;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.UUID;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the event feed. */
@RestController
@RequestMapping(path = "/events", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "events", description = "The feed that notification-service reconciles against.")
class FeedController {

  private static final int MAX_IDS = 100;

  private final EventFeed feed;

  FeedController(EventFeed feed) {
    this.feed = feed;
  }

  @GetMapping
  @Operation(
      summary = "List order events",
      description =
          "Pass `next` of the previous page as `after`. To start near a point in time, pass that time in microseconds since 1970. An event can be listed more than once.")
  @ApiResponse(responseCode = "200", description = "The next events")
  @ApiResponse(responseCode = "400", description = "Invalid parameter")
  FeedPage listEvents(
      @RequestParam(defaultValue = "0") long after, @RequestParam(defaultValue = "100") int limit) {
    require(after >= 0, "after", "must be 0 or the value of next in the previous page");
    require(
        limit >= 1 && limit <= EventFeed.MAX_PAGE,
        "limit",
        "must be between 1 and " + EventFeed.MAX_PAGE);
    return feed.page(after, limit);
  }

  @GetMapping("/states")
  @Operation(summary = "Get the publication state of up to 100 events")
  @ApiResponse(responseCode = "200", description = "The events that the feed lists")
  @ApiResponse(responseCode = "400", description = "Invalid parameter")
  FeedEventStates getEventStates(@RequestParam List<UUID> ids) {
    require(ids.size() <= MAX_IDS, "ids", "must have at most " + MAX_IDS + " event ids");
    return new FeedEventStates(feed.find(ids));
  }

  @GetMapping("/{eventId}")
  @Operation(summary = "Rebuild the Kafka record of an event")
  @ApiResponse(responseCode = "200", description = "The record's value and headers")
  @ApiResponse(responseCode = "404", description = "Event not found")
  FeedRecord getEventRecord(@PathVariable UUID eventId) {
    return feed.record(eventId)
        .orElseThrow(() -> Problem.NOT_FOUND.exception("The feed has no event " + eventId + "."));
  }

  private static void require(boolean valid, String parameter, String message) {
    if (!valid) {
      throw new InvalidRequest(List.of(new InvalidField(parameter, message)));
    }
  }
}
