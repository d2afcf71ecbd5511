package id.kabar.model;

import id.kabar.model.Guarantee.Violation;
import id.kabar.model.Report.State;
import id.kabar.model.SimulatedProvider.Response;
import id.kabar.notification.provider.ReportKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.core.NestedExceptionUtils;

/** Applies one sequence of steps to an empty world, and checks the guarantees after each. */
final class Run {

  /** What happens once the faults have ended, with the runbook. */
  private static final List<Step> RECOVERY =
      Sequences.parse("START_SERVICES SEND VERIFY READ_OUTCOMES READ_MAILBOX RESUME");

  /** What the services do without anyone's help. */
  private static final List<Step> ROUTINE =
      Sequences.parse(
          "START_SERVICES VERIFY READ_OUTCOMES EXPIRE_ROWS SEND RECONCILE RECONCILE UPDATE_TABLE");

  private static final List<Step> RUNBOOK =
      Sequences.parse("REPEAT_LOST_ORDERS SEND REPEAT_CORRECTIONS EXPIRE_ROWS");

  /** Claims, leases and emails expire in the hour; the balance follows at a reconciliation. */
  private static final List<Step> CATCH_UP =
      Sequences.parse("SEND WAIT_AN_HOUR RECONCILE RECONCILE RUN_SCHEDULED_TASKS RECONCILE");

  /** Each round sends at least the next email of every order. */
  static final int MAX_ROUNDS = 20;

  private final World world;
  private final Shop shop;
  private final Guarantees guarantees;
  private final Entrances entrances;
  private final Sender sender;
  private final Webhooks webhooks;
  private final Bounces bounces;
  private final Support support;
  private final Operator operator;
  private final Restores restores;
  private final Runbook runbook;
  private final Erasures erasures;
  private final Trace trace;

  private Run(World world) {
    this.world = world;
    shop = new Shop(world.time);
    guarantees = new Guarantees(world, shop);
    entrances = new Entrances(world, shop);
    sender = new Sender(world, guarantees);
    webhooks = new Webhooks(world, guarantees);
    bounces = new Bounces(world, guarantees);
    support = new Support(world, shop, entrances, guarantees);
    operator = new Operator(world, shop, guarantees);
    restores = new Restores(world, shop, entrances, sender, guarantees);
    erasures = new Erasures(world, shop, entrances, operator, guarantees);
    runbook = new Runbook(world, shop, entrances, erasures);
    trace = new Trace(world, shop, guarantees.ledger);
  }

  /** Returns the first violated guarantee. */
  static Optional<Violation> failureOf(World world, Variant variant, List<Step> steps) {
    world.reset(variant);
    var run = new Run(world);
    try {
      run.run(steps);
      return Optional.empty();
    } catch (Violation violation) {
      return Optional.of(violation.withTrace(run.trace));
    } catch (RuntimeException error) {
      return Optional.of(
          new Violation(
                  Guarantee.NO_ERROR,
                  NestedExceptionUtils.getMostSpecificCause(error).toString(),
                  error)
              .withTrace(run.trace));
    }
  }

  private void run(List<Step> steps) {
    sender.restart();
    apply(Action.VERIFY);
    entrances.readTableAndKeepHouse();
    restores.backUpBoth();
    steps.forEach(step -> apply(step, true));
    apply(new Step(Action.RECOVER, 0), true);
    apply(Action.COMPARE_VIEWS);
  }

  private void recover() {
    RECOVERY.forEach(this::apply);
    shop.reports(State.DELAYED).forEach(_ -> apply(Action.DELIVER_LATE_REPORT));
    // Twice, because a report can need a correction, and an erasure that report.
    for (int round = 0;
        round < 2 && !shop.reports().equals(shop.reports(State.RECORDED));
        round++) {
      operator.endDisputesOfErasedOrders();
      RUNBOOK.forEach(this::apply);
    }
    CATCH_UP.forEach(this::apply);
    if (sender.hasWaitingEmails()) {
      for (int round = 0; round < MAX_ROUNDS && sender.hasWaitingEmails(); round++) {
        apply(Action.WAIT_AN_HOUR);
        apply(Action.SEND);
      }
      apply(Action.RECONCILE);
      apply(Action.RUN_SCHEDULED_TASKS);
    }
    guarantees.history.update(); // for the dead letters of the last reconciliation
    guarantees.checkAfterRecovery();
  }

  private void apply(Action action) {
    apply(new Step(action, 0));
  }

  private void apply(Step step) {
    apply(step, false);
  }

  /** Traces a step that is part of another only if it changes something. */
  private void apply(Step step, boolean ofSequence) {
    world.advance(Step.DURATION);
    restores.noteAffectedEmails();
    shop.noteForgottenCorrections();
    try {
      guarantees.faults.during(() -> perform(step));
      world.relay.publish();
      sender.reconciliation.copyCheckpoint();
      guarantees.checkAfterStep();
    } finally {
      trace.add(step, ofSequence);
    }
  }

  private void perform(Step step) {
    switch (step.action()) {
      case PAY -> pay();
      case QUEUE -> {
        pay();
        sender.receive();
      }
      case PAY_FOR_NEW_BRAND ->
          entrances.report(shop.pay(Brands.ofNewBrand(shop.newCustomer(step.target() == 2))));
      case ADD_BRAND -> guarantees.brands.addFolder();
      case PAY_BY_ROW -> entrances.report(shop.pay(shop.newCustomer(true)));
      case PAY_BY_INVALID_ROW -> entrances.insertInvalid(shop.pay(shop.newCustomer(true)));
      case ORDER_CASH_ON_DELIVERY ->
          entrances.report(shop.placeForCashOnDelivery(shop.newCustomer(step.target() == 2)));
      case PAY_ON_DELIVERY -> report(step, Edits::canPay, shop::pay);
      case PAY_AGAIN -> report(step, Customer::hasOrder, each -> shop.pay(shop.returning(each)));
      case ORDER_LATE ->
          shop.delay(shop.placeForCashOnDelivery(shop.newCustomer(step.target() > 0)));
      case PAY_LATE ->
          shop.delay(
              shop.pay(
                  pick(step, Edits::canPay).orElseGet(() -> shop.newCustomer(step.target() > 0))));
      case CANCEL_LATE -> pick(step, Edits::canCancel).map(shop::cancel).ifPresent(shop::delay);
      case REVISE_LATE -> pick(step, Edits::canRevise).map(Edits::revise).ifPresent(shop::delay);
      case REOPEN_LATE -> pick(step, Edits::canReopen).map(Edits::reopen).ifPresent(shop::delay);
      case DELIVER_LATE_REPORT ->
          step.pick(shop.reports(State.DELAYED)).ifPresent(entrances::report);
      case CANCEL_PAST_LATE_REPORT ->
          report(step, each -> each.hasLateReport() && Edits.canCancel(each), shop::cancel);
      case REVISE_PAST_LATE_REPORT ->
          report(step, each -> each.hasLateReport() && Edits.canRevise(each), Edits::revise);
      case REOPEN -> report(step, Edits::canReopen, Edits::reopen);
      case CANCEL_BEFORE_ORDER ->
          entrances.report(shop.cancel(shop.newCustomer(true, step.target() == 1)));
      case CANCEL -> report(step, Edits::canCancel, shop::cancel);
      case REVISE -> report(step, Edits::canRevise, Edits::revise);
      case REFUND -> report(step, each -> each.has(Report.Type.PAYMENT), shop::refund);
      case REFUND_BY_INVALID_ROW ->
          pick(step, each -> each.usesTable && each.has(Report.Type.PAYMENT))
              .map(shop::refund)
              .ifPresent(entrances::insertInvalid);
      case SHIP_OR_TRACK ->
          report(
              step,
              each -> each.hasOrder() && !each.has(Report.Type.CANCELLATION),
              shop::shipOrTrack);
      case CORRECT -> report(step, Customer::isCorrectable, shop::correct);
      case COMMIT_CORRECTION_LATE -> commitCorrectionLate(step);
      case CORRECT_BY_ROW -> correctionRow(step).ifPresent(entrances::report);
      case CORRECT_BY_INVALID_ROW -> correctionRow(step).ifPresent(entrances::insertInvalid);
      case PAY_BY_BACK_DATED_ROW ->
          entrances.insertBackDated(shop.pay(shop.newCustomer(true)), step);
      case CORRECT_BY_BACK_DATED_ROW ->
          correctionRow(step).ifPresent(row -> entrances.insertBackDated(row, step));
      case CORRECT_BEFORE_ORDER -> entrances.report(shop.correct(shop.newCustomer(true)));
      case REVISE_AND_CORRECT ->
          pick(step, each -> each.usesTable && each.isCorrectable() && Edits.canRevise(each))
              .ifPresent(entrances::reviseAndCorrect);
      case CORRECT_PAST_ROW ->
          pick(step, each -> each.hasOpenRow() && each.isCorrectable()).ifPresent(support::correct);
      case CORRECT_BACK ->
          report(
              step,
              each -> each.isCorrectable() && each.formerAddress().isPresent(),
              each -> shop.correct(each, each.formerAddress().orElseThrow()));
      case CORRECT_AND_RETRY_LATE ->
          pick(step, each -> !each.usesTable && each.isCorrectable())
              .ifPresent(
                  customer -> {
                    entrances.report(shop.correct(customer));
                    entrances.retryReplacedCorrections(customer);
                  });
      case REQUEST -> report(step, Customer::hasOrder, each -> shop.request(each, "note"));
      case REQUEST_FOR_ANOTHER_RECIPIENT ->
          report(step, Customer::hasOrder, shop::requestForAnotherRecipient);
      case REQUEST_STANDALONE ->
          entrances.report(shop.request(shop.newCustomer(step.target() == 2), "note"));
      case REQUEST_MISSPELT_KIND ->
          entrances.report(
              shop.requestMisspeltKind(
                  pick(step, each -> each.hasOrder() && step.target() > 0)
                      .orElseGet(() -> shop.newCustomer(false))));
      case REQUEST_EXPIRING ->
          report(step, Customer::hasOrder, each -> guarantees.expiries.expiring(each, step));
      case REQUEST_SECRET -> entrances.report(guarantees.expiries.secret(false, step));
      case REQUEST_SECRET_BY_ROW -> entrances.report(guarantees.expiries.secret(true, step));
      case REQUEST_SECRET_BY_INVALID_ROW ->
          entrances.insertInvalid(guarantees.expiries.secret(true, step));
      case MESSAGE_PRIVATE -> reportForNewCustomer(step, guarantees.messages::write);
      case MESSAGE_SECRET -> entrances.report(secretMessage(step));
      case MESSAGE_WITH_REFERENCE -> reportForNewCustomer(step, guarantees.messages::withReference);
      case MESSAGE_TO_STAFF -> reportForNewCustomer(step, guarantees.messages::toStaff);
      case MESSAGE_FOR_ORDER -> report(step, Customer::hasOrder, guarantees.messages::write);
      case MESSAGE_REWRITTEN -> guarantees.messages.rewrite(step, false, entrances::report);
      case MIME_PRIVATE ->
          reportForNewCustomer(step, each -> MimeMessages.of(guarantees.messages.write(each)));
      case MIME_BULK ->
          reportForNewCustomer(
              step, each -> MimeMessages.withBulkHeader(guarantees.messages.write(each)));
      case MIME_SECRET -> entrances.report(MimeMessages.withBulkHeader(secretMessage(step)));
      case MIME_WITH_REFERENCE ->
          reportForNewCustomer(
              step, each -> MimeMessages.withBulkHeader(guarantees.messages.withReference(each)));
      case MIME_BCC_COPY ->
          reportForNewCustomer(
              step, each -> MimeMessages.bccCopy(guarantees.messages.withReference(each)));
      case MIME_FOR_ORDER ->
          report(
              step, Customer::hasOrder, each -> MimeMessages.of(guarantees.messages.write(each)));
      case MIME_REWRITTEN -> guarantees.messages.rewrite(step, true, entrances::report);
      case REPEAT_REPORTS -> pick(step, _ -> true).ifPresent(this::repeatReports);
      case READ_TABLE -> entrances.readTable(step);
      case READ_TABLE_WHILE_SENDING -> entrances.readTableWhile(() -> sender.send(Response.ACCEPT));
      case READ_TABLE_AND_CRASH -> entrances.readTableAndCrash();
      case EXPIRE_ROWS -> entrances.expireRows();
      case RECEIVE -> sender.receive();
      case CLAIM -> sender.claim();
      case SEND -> sender.send(Response.ACCEPT);
      case SEND_AND_BE_REJECTED -> sendAndBeRejected(step);
      case REACH_LIMIT -> {
        Sequences.parse("MESSAGE_PRIVATE MESSAGE_WITH_REFERENCE:2 PAY_BY_ROW READ_TABLE PAY")
            .forEach(this::apply);
        sender.sendUnderLimit(step);
      }
      case REDIRECT_REFUSED -> support.redirectRefused(step);
      case SEND_AND_LOSE_RESPONSE -> sender.send(Response.LOST);
      case SEND_AND_CRASH -> {
        if (step.target() == 2) {
          sender.sendTwoAndCrash();
        } else {
          sender.sendAndCrash();
        }
      }
      case VERIFY -> sender.verify();
      case BEGIN_TO_VERIFY -> sender.beginToVerify();
      case RECONCILE -> sender.reconcile();
      case RUN_SCHEDULED_TASKS -> {
        entrances.readTableAndKeepHouse();
        if (world.link.up) {
          world.orderService.runScheduled(_ -> true);
          guarantees.expiredData.follow();
        }
        sender.runScheduledTasks();
        guarantees.history.update();
        guarantees.privacy.checkExpiredData();
      }
      case UPDATE_TABLE -> {
        entrances.readTableAndKeepHouse();
        guarantees.history.update();
      }
      case READ_OUTCOMES -> guarantees.history.readOutcomes();
      case MAIL_ROW ->
          Sequences.parse("PAY_BY_ROW READ_TABLE SEND UPDATE_TABLE").forEach(this::apply);
      case REJECT_ROW ->
          Sequences.parse("PAY_BY_ROW READ_TABLE SEND_AND_BE_REJECTED UPDATE_TABLE")
              .forEach(this::apply);
      case RESEND_BOUNCED_ROW ->
          SupportCases.resendBounced(step, "SEND UPDATE_TABLE").forEach(this::apply);
      case RESEND_REJECTED_ROW ->
          SupportCases.resendRejected(step, "SEND UPDATE_TABLE").forEach(this::apply);
      case LOSE_RESEND_OF_BOUNCED_ROW ->
          SupportCases.resendBounced(step, "LOSE_SERVER").forEach(this::apply);
      case LOSE_RESEND_OF_REJECTED_ROW ->
          SupportCases.resendRejected(step, "LOSE_SERVER").forEach(this::apply);
      case LOSE_RESEND_OF_MAILBOX_BOUNCE ->
          SupportCases.loseResendOfMailboxBounce(step).forEach(this::apply);
      case PAY_CORRECTED_ROW -> SupportCases.payCorrected(step).forEach(this::apply);
      case CORRECT_AROUND_BACK_DATED_ROW ->
          SupportCases.correctAroundBackDatedRow(step).forEach(this::apply);
      case MAIL_ROW_TO_STRANGER -> SupportCases.mailStranger(step).forEach(this::apply);
      case MAIL_REFUND_ROW ->
          Sequences.parse("PAY_BY_ROW REFUND READ_TABLE SEND UPDATE_TABLE").forEach(this::apply);
      case SETTLE_COPIES -> operator.settleCopies();
      case LOSE_SERVER_TWICE ->
          Sequences.parse("UPDATE_TABLE LOSE_SERVER SEND UPDATE_TABLE LOSE_SERVER")
              .forEach(this::apply);
      case RECOVER -> recover();
      case WAIT_AN_HOUR -> sender.pass(Duration.ofHours(1));
      case WAIT_A_DAY -> sender.pass(Duration.ofHours(25));

      case WAIT_A_WEEK -> passDays(8);
      case WAIT_A_MONTH -> passDays(31);
      case WAIT_A_QUARTER -> passDays(31, 31, 31);
      case WAIT_FOR_EXPIRY -> waitForExpiry(step);
      case REPORT_AFTER_EXPIRY -> SupportCases.reportAfterExpiry(step).forEach(this::apply);
      case LOSE_CORRECTION_AFTER_EXPIRY ->
          SupportCases.loseCorrectionAfterExpiry(step).forEach(this::apply);
      case PAY_UNDER_USED_NUMBER -> {
        // Limit: if a restore lost the first order, the other payment would take its number.
        Sequences.parse("START_SERVICES PAY_BY_ROW READ_TABLE BACK_UP_ORDERS").forEach(this::apply);
        entrances.payUnderNumberOf(shop.customers().getLast());
      }
      case SHIP_UNDER_USED_NUMBER ->
          pick(step, each -> each.disputed && each.isCorrectable())
              .ifPresent(entrances::shipUnderNumberOf);
      case KILL_SENDER -> killSender(step);
      case CRASH -> sender.restart();
      case STOP_ORDER_SERVICE -> stopOrderService();
      case SEND_WITHOUT_ORDER_SERVICE -> sendWithoutOrderService();
      case SEND_WITHOUT_CREDENTIALS -> sendWithoutCredentials(step);
      case STOP_RELAY -> world.relay.running = false;
      case START_SERVICES -> {
        world.link.up = true;
        world.relay.running = true;
      }
      case RESTART_DATABASE -> restores.restartDatabase();
      case MOVE -> restores.move();
      case REDELIVER -> world.kafka.rewind();
      case LOSE_KAFKA_RECORDS -> restores.loseKafkaRecords();

      case BACK_UP -> restores.backUpBoth();
      case BACK_UP_ORDERS -> restores.backUpOrders();
      case BACK_UP_NOTIFICATIONS -> restores.backUpNotifications();
      case QUEUE_AND_BACK_UP -> Sequences.parse("QUEUE BACK_UP").forEach(this::apply);
      case FAIL_OVER -> restores.failOver();
      case RESTORE -> {
        restores.failOver();
        sender.restart();
      }
      case RETURN_TO_ORIGINAL -> restores.returnToOriginal();
      case RESTART_ON_ORIGINAL -> {
        restores.returnToOriginal();
        sender.restart();
      }
      case LOSE_ORDERS -> loseOrders(step, restores::restoreOrders);
      case FAIL_OVER_BOTH -> loseOrders(step, restores::failOverBoth);
      case FAIL_OVER_BOTH_AND_RECOVER_ORDERS -> restores.failOverBothAndRecoverOrders();
      case RESTORE_BOTH -> loseOrders(step, restores::restoreBoth);
      case LOSE_SERVER -> loseOrders(step, restores::loseServer);
      case REPEAT_LOST_ORDERS -> {
        if (step.target() == 2) {
          runbook.repeatReportsAndFinishRestore(operator, restores);
        } else {
          runbook.repeatReports();
        }
      }
      case REPEAT_CORRECTIONS -> runbook.repeatCorrectionsAndErasures();
      case ABANDON_LOST_ORDERS -> runbook.abandonLostOrders();
      case ACCEPT_RESTORE -> operator.acceptRestore();

      case REPORT_DELIVERY -> webhooks.report(step, ReportKind.DELIVERED);
      case REPORT_FAILURE -> webhooks.report(step, ReportKind.FAILED);
      case REPORT_BOUNCE -> webhooks.report(step, ReportKind.BOUNCED);
      case BOUNCE_TO_MAILBOX -> bounces.arrive(step);
      case READ_MAILBOX -> bounces.read();
      case BOUNCE_ONE_OF_TWO_COPIES -> SupportCases.bounceOneOfTwoCopies(step).forEach(this::apply);
      case REPORT_OF_ANOTHER_INSTALLATION -> webhooks.reportOfAnotherInstallation(step);

      case RESEND -> pick(step, Customer::hasOrder).ifPresent(support::resend);
      case CORRECT_AND_RESEND ->
          pick(step, Customer::isCorrectable).ifPresent(support::correctAndResend);
      case RESEND_PAST_CORRECTION -> resendPast(step, this::correctAtOnce);
      case RESEND_PAST_ERASURE_OF_FORMER_ADDRESS ->
          resendPast(
              step,
              customer -> {
                correctAtOnce(customer);
                if (erasures.canEraseFormerAddress(customer)) {
                  erasures.eraseFormerAddress(customer);
                }
              });
      case RESEND_PAST_ERASURE ->
          resendPast(
              step,
              customer -> {
                if (erasures.canErase(customer)) {
                  erasures.erase(customer);
                }
              });
      case CORRECT_AND_SEND_FAILED ->
          pick(step, Customer::isCorrectable).ifPresent(support::correct);
      case SEND_AGAIN -> support.sendAgain(step);
      case SEND_AGAIN_ELSEWHERE -> support.sendAgainElsewhere(step);
      case SEND_LATEST_ELSEWHERE -> pick(step, _ -> true).ifPresent(support::sendAgainElsewhere);
      case CONFIRM_ARRIVAL -> {
        if (step.target() == 2) {
          operator.confirmArrivals();
        } else {
          support.confirmArrival(step);
        }
      }
      case MARK_HANDLED -> support.markHandled(step);
      case MARK_REPORTS_HANDLED -> support.markReportsHandled();
      case REQUEST_FOR_INVALID_ADDRESS -> entrances.requestForInvalidAddress();
      case SEARCH -> pick(step, support::canSearch).ifPresent(support::search);
      case COMPARE_VIEWS -> {
        guarantees.views.check();
        guarantees.destinations.check();
        guarantees.messages.checkViews();
        guarantees.expiredData.checkViews();
        support.checkPartialSearches(shop.reports());
        new Exports(world, shop, entrances).check(step);
      }

      case REPLAY -> operator.replay();
      case FORCE_REPLAY -> operator.forceReplay();
      case DISCARD -> operator.discard();
      case DISCARD_WAITING -> operator.discardWaiting(step);
      case DISCARD_WAITING_RECEIPTS -> operator.discardWaitingReceipts(step);
      case PAUSE -> operator.pause();
      case RESUME -> operator.resume();
      case RETRY_ROW -> step.pick(operator.failedRows()).ifPresent(operator::retry);
      case RETRY_ALL_ROWS -> operator.retryAll();
      case RETRY_WITH_ANOTHER_ADDRESS ->
          step.pick(operator.failedCorrections()).ifPresent(operator::retryWithAnotherAddress);
      case DISMISS_ROW -> step.pick(operator.failedRows()).ifPresent(operator::dismiss);
      case ERASE -> pick(step, erasures::canErase).ifPresent(erasures::erase);
      case ERASE_PAST_ROW ->
          pick(step, each -> each.hasOpenRow() && erasures.canErase(each))
              .ifPresent(erasures::erase);
      case ERASE_STANDALONE ->
          pick(step, each -> !each.hasOrder() && erasures.canErase(each))
              .ifPresent(erasures::erase);
      case ERASE_FORMER_RECIPIENT ->
          pick(step, erasures::canEraseFormerRecipient).ifPresent(erasures::eraseFormerRecipient);
      case ERASE_FORMER_ADDRESS ->
          pick(step, erasures::canEraseFormerAddress).ifPresent(erasures::eraseFormerAddress);
    }
  }

  /** Counts from the latest customer. */
  private Optional<Customer> pick(Step step, Predicate<Customer> suitable) {
    return step.pick(
        shop.customers().reversed().stream()
            .filter(each -> !each.closed)
            .filter(suitable)
            .toList());
  }

  private void repeatReports(Customer customer) {
    customer.reports.stream()
        .filter(each -> each.email != null && each.state == State.RECORDED)
        .forEach(entrances::report);
  }

  private void report(Step step, Predicate<Customer> suitable, Function<Customer, Report> commit) {
    pick(step, suitable).map(commit).ifPresent(entrances::report);
  }

  private void reportForNewCustomer(Step step, Function<Customer, Report> commit) {
    entrances.report(commit.apply(shop.newCustomer(step.target() == 2)));
  }

  private Report secretMessage(Step step) {
    return Messages.withContent(guarantees.expiries.secret(step.target() == 2, step));
  }

  private void pay() {
    entrances.report(shop.pay(shop.newCustomer(false)));
  }

  /** For the target 2, support corrects an address during the attempt. */
  private void sendAndBeRejected(Step step) {
    pick(step, Customer::isCorrectable)
        .filter(_ -> step.target() == 2)
        .ifPresentOrElse(
            customer -> {
              sender.sendToWrongAddressWhile(() -> support.correct(customer));
              support.checkCorrectedAddressCanBeTried(customer);
            },
            () -> sender.send(Response.REJECT));
  }

  /** The change commits after the resend has read the order's events, and before it is queued. */
  private void resendPast(Step step, Consumer<Customer> change) {
    List<Consumer<Customer>> requests =
        List.of(support::sendAgain, support::correctAndResend, support::correct);
    pick(new Step(step.action(), 0), each -> each.isCorrectable() && each.hasOrder())
        .ifPresent(
            customer ->
                world.link.afterReadingEvents(
                    () -> {
                      world.advance(Duration.ofSeconds(1));
                      change.accept(customer);
                      world.advance(Duration.ofSeconds(1));
                    },
                    () -> step.pick(requests).orElseThrow().accept(customer)));
  }

  private void correctAtOnce(Customer customer) {
    entrances.report(shop.correct(customer));
    if (customer.usesTable) {
      entrances.readTable();
    }
  }

  /** notification-service reads the list at the end of the delay, and does not see it yet. */
  private void commitCorrectionLate(Step step) {
    Duration delay = Duration.ofSeconds(170);
    guarantees.faults.during(sender::finishClaims);
    guarantees.checkAfterStep(); // those emails precede the correction
    world.advance(delay);
    world.readCorrections();
    world.time.advance(delay.negated());
    pick(new Step(step.action(), 0), Customer::isCorrectable)
        .map(shop::correct)
        .ifPresent(
            correction -> {
              if (step.target() == 1 && correction.customer.usesTable) {
                entrances.insertInvalid(correction);
              } else {
                entrances.report(correction);
              }
            });
    entrances.readTable();
    world.advance(delay);
  }

  private Optional<Report> correctionRow(Step step) {
    return pick(step, each -> each.usesTable && each.isCorrectable()).map(shop::correct);
  }

  /** Limit: a backup follows, because the manual requires one at least every two days. */
  private void passDays(int... periods) {
    ROUTINE.forEach(this::apply);
    for (int days : periods) {
      passAndKeepHouse(Duration.ofDays(days));
    }
    apply(Action.BACK_UP);
  }

  private void passAndKeepHouse(Duration time) {
    sender.pass(time);
    world.kafka.expireRecords();
    apply(Action.RECONCILE);
    apply(Action.RUN_SCHEDULED_TASKS);
  }

  /** The job also runs a day before the newest data is due. */
  private void waitForExpiry(Step step) {
    passDays(31, (int) Retention.PERSONAL_DATA.toDays() - 32);
    if (step.target() != 1) {
      passAndKeepHouse(Duration.ofHours(25));
    }
    if (step.target() == 0) {
      apply(Action.BACK_UP);
    }
  }

  /** Limit: notification-service applies only the corrections that it has read. */
  private void stopOrderService() {
    world.readCorrections();
    world.link.up = false;
    world.orderService.crash();
  }

  private void sendWithoutOrderService() {
    Sequences.parse("START_SERVICES VERIFY RESUME PAY STOP_ORDER_SERVICE SEND")
        .forEach(this::apply);
    EmailName receipt = shop.reports().getLast().email;
    Guarantee.SENDS_WITHOUT_ORDER_SERVICE.require(
        !world.provider.accepted(receipt).isEmpty(), receipt::toString);
    apply(Action.START_SERVICES);
  }

  /** Each restart outlasts every claim and postponement, so chance separates no batch. */
  private void killSender(Step step) {
    Sequences.parse("START_SERVICES VERIFY RESUME").forEach(this::apply);
    List<EmailName> batch = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      apply(Action.QUEUE);
      batch.add(shop.reports().getLast().email);
    }
    List<EmailName> killers = batch.subList(0, step.target() == 2 ? 2 : 1);
    List<EmailName> kills = new ArrayList<>();
    for (int round = 0;
        round < 2 * MAX_ROUNDS
            && guarantees.ledger.waiting().stream()
                .map(guarantees.ledger::nameOf)
                .anyMatch(batch::contains);
        round++) {
      guarantees.faults.during(
          () -> kills.addAll(sender.sendOrBeKilledBy(killers, step.target() == 1)));
      sender.pass(Duration.ofMinutes(31));
      sender.verify(); // as every instance does after its start
    }
    for (EmailName email : batch) {
      Guarantee.CRASHES_END.require(
          killers.contains(email)
              ? Collections.frequency(kills, email) <= 5
              : !world.provider.accepted(email).isEmpty(),
          () -> email + " after the kills by " + kills);
    }
  }

  private void sendWithoutCredentials(Step step) {
    Sequences.parse("START_SERVICES SEND QUEUE").forEach(this::apply);
    entrances.report(shop.correct(shop.customers().getLast()));
    world.link.refuses = true;
    world.advance(Step.DURATION);
    world.readCorrections();
    sender.send(Response.ACCEPT);
    world.link.refuses = false;
    if (step.target() > 0) {
      world.link.up = false;
      world.orderService.crash();
      if (step.target() == 2) {
        apply(Action.CRASH);
      }
      world.advance(Duration.ofMinutes(1));
      apply(Action.SEND);
      apply(Action.START_SERVICES);
    }
  }

  private void loseOrders(Step step, Runnable restore) {
    restore.run();
    runbook.source = step.pick(List.of(Runbook.Source.values())).orElseThrow();
  }
}
