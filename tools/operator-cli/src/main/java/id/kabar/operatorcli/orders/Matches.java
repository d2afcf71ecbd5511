package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.output.Table.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.output.Escapes;
import id.kabar.operatorcli.output.Table;
import java.net.URLEncoder;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Describes what the support page's search finds. No command acts on these matches. */
final class Matches {

  private Matches() {}

  static String pathFor(String query) {
    return "/search?q=" + URLEncoder.encode(query, UTF_8);
  }

  /** Empty if nothing was found. */
  static String describe(JsonNode found) {
    return section("A search for it finds:", found.path("matches"))
        + (found.required("more").asBoolean()
            ? "\nThere are more matches. A longer text narrows the search."
            : "")
        + section(
            "The same name at other domains, possibly another person's:",
            found.path("otherDomains"))
        + (found.required("moreOtherDomains").asBoolean()
            ? "\nThere are more matches at other domains."
            : "");
  }

  private static String section(String heading, JsonNode matches) {
    String lines =
        matches
            .valueStream()
            .flatMap(match -> Stream.of(name(match), "    " + latest(match)))
            .map(Escapes::line)
            .collect(joining("\n"));
    return lines.isEmpty() ? "" : "\n" + heading + "\n" + lines;
  }

  private static String name(JsonNode match) {
    return match.hasNonNull("key")
        ? FoundList.identify(match)
        : Table.sentence(match, "{id}  order {orderNumber}");
  }

  private static String latest(JsonNode match) {
    JsonNode latest = match.path(match.hasNonNull("key") ? "latest" : "mostUrgent");
    return Table.localTime(match, "at")
        + "  "
        + latest.path("recipient").stringValueOpt().orElse(text(match, "recipient"))
        + Emails.origin(latest)
        + (latest.isObject() ? "  " + text(latest, "label") : "")
        + (latest.hasNonNull("subject")
            ? "  " + Table.shortened(text(latest, "subject"), FoundList.MAX_SUBJECT_WIDTH)
            : "");
  }
}
