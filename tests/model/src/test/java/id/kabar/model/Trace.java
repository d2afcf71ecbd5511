package id.kabar.model;

import java.util.List;
import java.util.stream.Stream;

/** Records what each step has changed, to explain a violation. */
final class Trace {

  private final World world;
  private final Shop shop;
  private final Ledger ledger;
  private final StringBuilder text = new StringBuilder();
  private List<String> facts = List.of();

  Trace(World world, Shop shop, Ledger ledger) {
    this.world = world;
    this.shop = shop;
    this.ledger = ledger;
  }

  void add(Step step, boolean evenIfUnchanged) {
    List<String> before = facts;
    facts =
        Stream.of(
                shop.reports().stream().map(Report::toString),
                world.provider.accepted().stream()
                    .map(each -> each.id() + ": " + each.email() + " to " + each.content().to()),
                ledger.deadLetters().stream())
            .flatMap(each -> each)
            .toList();
    List<String> changes = facts.stream().filter(each -> !before.contains(each)).toList();
    if (evenIfUnchanged || !changes.isEmpty()) {
      text.append(evenIfUnchanged ? "\n" : "\n  ").append(step);
      text.append(changes.isEmpty() ? "" : ": " + String.join("; ", changes));
    }
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
