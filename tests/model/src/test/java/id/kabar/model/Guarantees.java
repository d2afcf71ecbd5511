package id.kabar.model;

import id.kabar.model.SimulatedProvider.Message;
import java.util.List;

/** Runs the checks. Their comments mark each exception for a documented limit with "Limit:". */
final class Guarantees {

  final Ledger ledger;
  final Duplicates duplicates;
  final Views views;
  final Privacy privacy;
  final Accounts accounts;
  final Expiries expiries;
  final Brands brands;
  final Messages messages;

  private final World world;
  private final Shop shop;

  private int checked;

  Guarantees(World world, Shop shop) {
    this.world = world;
    this.shop = shop;
    ledger = new Ledger(world, shop);
    duplicates = new Duplicates(world, ledger);
    views = new Views(world);
    accounts = new Accounts(world, shop, ledger, views);
    expiries = new Expiries(world, shop, views, duplicates);
    brands = new Brands(world, views);
    messages = new Messages(world, shop, views, ledger);
    privacy = new Privacy(world, shop);
  }

  void checkAfterStep() {
    world.provider.rejected().forEach(email -> shop.reportOf(email).customer.hadFailure = true);
    List<Message> accepted = world.provider.accepted();
    for (Message message : accepted.subList(checked, accepted.size())) {
      Report report = shop.reportOf(message.email());
      privacy.checkRecipient(message, report);
      brands.checkSender(message, report);
      duplicates.check(message, report);
      expiries.check(message, report);
      messages.check(message, report);
      Edits.checkTotal(message, report);
    }
    checked = accepted.size();
    ledger.check();
    messages.checkKafka();
  }

  void checkAfterRecovery() {
    accounts.check();
    expiries.checkAfterRecovery();
    brands.checkNothingWaits();
    privacy.checkErasures();
  }
}
