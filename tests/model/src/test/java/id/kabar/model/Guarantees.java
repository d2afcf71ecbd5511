package id.kabar.model;

import id.kabar.model.SimulatedProvider.Message;
import java.util.List;

/** Runs the checks. Their comments mark each exception for a documented limit with "Limit:". */
final class Guarantees {

  final Faults faults;
  final Ledger ledger;
  final Duplicates duplicates;
  final Views views;
  final Privacy privacy;
  final Accounts accounts;
  final Expiries expiries;
  final ExpiredData expiredData;
  final Brands brands;
  final Messages messages;
  final TableHistory history;
  final Attention attention;
  final Resends resends;
  final Destinations destinations;

  private final EmailOrder order;
  private final World world;
  private final Shop shop;

  private int checked;
  private int checkedCopies;

  Guarantees(World world, Shop shop) {
    this.world = world;
    this.shop = shop;
    faults = new Faults(world, shop);
    order = new EmailOrder(world, shop, faults);
    ledger = new Ledger(world, faults);
    duplicates = new Duplicates(world, ledger);
    views = new Views(world);
    accounts = new Accounts(world, shop, ledger, views, faults);
    expiries = new Expiries(world, shop, views, duplicates);
    expiredData = new ExpiredData(world, shop, views, ledger);
    brands = new Brands(world, views);
    messages = new Messages(world, shop, views, ledger);
    resends = new Resends(world, shop, ledger, duplicates, views);
    history = new TableHistory(world, shop, ledger, resends);
    attention = new Attention(world, shop, ledger, views, faults);
    privacy = new Privacy(world, shop);
    destinations = new Destinations(world, shop, ledger, views, faults);
  }

  void checkAfterStep() {
    world.finalStates.check();
    Guarantee.NO_ERROR.require(
        world.link.serverErrors.isEmpty(), () -> "500 for " + world.link.serverErrors);
    List<Message> accepted = world.provider.accepted();
    for (Message message : accepted.subList(checked, accepted.size())) {
      Report report = shop.reportOf(message.email());
      privacy.checkRecipient(message, report);
      brands.checkSender(message, report);
      duplicates.check(message, report);
      order.check(message);
      attention.check(message);
      expiries.check(message, report);
      messages.check(message, report);
      Edits.checkTotal(message, report);
    }
    checked = accepted.size();
    List<Message> copies = world.provider.copies();
    copies
        .subList(checkedCopies, copies.size())
        .forEach(copy -> duplicates.checkCopy(copy, shop.reportOf(copy.email())));
    checkedCopies = copies.size();
    ledger.check();
    attention.checkAfterStep();
    messages.checkKafka();
  }

  void checkAfterRecovery() {
    new NewestReports(world, shop).check();
    history.check();
    attention.checkAfterRecovery();
    accounts.check();
    resends.checkAfterRecovery();
    expiries.checkAfterRecovery();
    brands.checkNothingWaits();
    destinations.check();
    privacy.checkErasures();
    for (Report report : shop.reports()) {
      Guarantee.IGNORED_ROW_HAS_WARNING.require(!report.ignoredSilently, report::toString);
    }
  }
}
