package id.kabar.orders.operations.search;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.api.Fields;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The look-ups behind the support page. */
@RestController
@RequestMapping(path = "/search", produces = MediaType.APPLICATION_JSON_VALUE)
class SearchController {

  private static final int MAX_IDS = 100;

  private final Search search;
  private final Recipients recipients;

  SearchController(Search search, Recipients recipients) {
    this.search = search;
    this.recipients = recipients;
  }

  @Operation(summary = "Find orders, requested emails and rejected reports")
  @ApiResponse(
      responseCode = "200",
      description = "At most " + Search.MAX_MATCHES + " matches, the exact ones first")
  @ApiResponse(responseCode = "400", description = "Invalid parameter")
  @GetMapping
  Search.Result search(
      @Parameter(
              description =
                  "An id, an address, or the beginning of an order number, a reference, a key or a tracking number, in any case")
          @RequestParam(defaultValue = "")
          String q,
      @Parameter(description = "Also match the first three or more characters of an address")
          @RequestParam(defaultValue = "false")
          boolean partialAddresses) {
    Fields fields = new Fields();
    SearchText text = fields.read("q", q, SearchText::read);
    fields.requireValid();
    return search.find(requireNonNull(text), partialAddresses);
  }

  @Operation(summary = "Get the recipients of several orders and requested emails")
  @ApiResponse(responseCode = "200", description = "Those that exist")
  @ApiResponse(responseCode = "400", description = "Invalid parameter")
  @GetMapping("/recipients")
  Recipients.Found listRecipients(
      @Parameter(description = "Ids of orders and event ids of requested emails") @RequestParam
          List<UUID> ids) {
    Fields fields = new Fields();
    if (ids.size() > MAX_IDS) {
      fields.reject("ids", "must be at most " + MAX_IDS + " ids");
    }
    fields.requireValid();
    return recipients.of(ids.stream().filter(Objects::nonNull).toArray(UUID[]::new));
  }
}
