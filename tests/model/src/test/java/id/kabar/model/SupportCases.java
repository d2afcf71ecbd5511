package id.kabar.model;

import java.util.ArrayList;
import java.util.List;

/** Support's ordinary work on a row's email, whose steps would rarely meet at random. */
final class SupportCases {

  private static final String QUEUE_ROW = "PAY_BY_ROW READ_TABLE RECEIVE";
  private static final String SEND = "SEND UPDATE_TABLE";
  private static final String RESEND = "SEND_LATEST_ELSEWHERE UPDATE_TABLE";

  private SupportCases() {}

  /** The backup precedes the send, the bounce or the resend; with the target 3, it follows it. */
  static List<Step> resendBounced(Step step, String then) {
    return withBackup(step, QUEUE_ROW, SEND, "REPORT_BOUNCE UPDATE_TABLE", RESEND, then);
  }

  /** The backup precedes the rejection or the resend, or follows the resend. */
  static List<Step> resendRejected(Step step, String then) {
    return withBackup(step, QUEUE_ROW, "SEND_AND_BE_REJECTED UPDATE_TABLE", RESEND, then);
  }

  /** Without a row, no outcome shows the resend. The target selects the kind of restore. */
  static List<Step> loseResendOfMailboxBounce(Step step) {
    return Sequences.parse(
        "PAY SEND BACK_UP BOUNCE_TO_MAILBOX SEND_AGAIN SEND "
            + step.pick(List.of("RESTORE", "RESTORE_BOTH", "LOSE_SERVER")).orElseThrow()
            + " READ_MAILBOX VERIFY READ_OUTCOMES READ_MAILBOX");
  }

  /** The first copy bounces to the mailbox, or with a target a webhook reports the second. */
  static List<Step> bounceOneOfTwoCopies(Step step) {
    return Sequences.parse(
        "PAY SEND_AND_LOSE_RESPONSE FORCE_REPLAY SEND "
            + step.pick(
                    List.of(
                        "BOUNCE_TO_MAILBOX:1 SEND_AGAIN",
                        "REPORT_FAILURE REPLAY",
                        "REPORT_BOUNCE CORRECT_AND_SEND_FAILED FORCE_REPLAY"))
                .orElseThrow()
            + " SEND");
  }

  /** The target adds a second correction, or the erasure of the first address. */
  static List<Step> payCorrected(Step step) {
    return Sequences.parse(
        "ORDER_CASH_ON_DELIVERY:2 READ_TABLE SEND CORRECT_AND_SEND_FAILED "
            + step.pick(List.of("", "CORRECT_AND_SEND_FAILED", "ERASE_FORMER_ADDRESS"))
                .orElseThrow()
            + " UPDATE_TABLE PAY_ON_DELIVERY READ_TABLE "
            + SEND);
  }

  /** The target selects whether support or a row makes the first correction. */
  static List<Step> correctAroundBackDatedRow(Step step) {
    return Sequences.parse(
        "PAY_BY_ROW READ_TABLE "
            + step.pick(
                    List.of(
                        "CORRECT_AND_SEND_FAILED", "CORRECT_BY_ROW", "CORRECT_BY_BACK_DATED_ROW"))
                .orElseThrow()
            + " PAY_BY_BACK_DATED_ROW:1 READ_TABLE CORRECT_AND_SEND_FAILED:1 UPDATE_TABLE LOSE_SERVER");
  }

  /** A receipt, or with the target 2 a standalone message. */
  static List<Step> mailStranger(Step step) {
    return Sequences.parse(
        step.target() == 2
            ? "MESSAGE_WITH_REFERENCE:2 READ_TABLE SEND SEND_LATEST_ELSEWHERE SEND ERASE_FORMER_RECIPIENT UPDATE_TABLE"
            : "MAIL_ROW CORRECT_AND_RESEND SEND ERASE_FORMER_ADDRESS UPDATE_TABLE");
  }

  /**
   * The target selects who corrects the address, or that the customer is erased instead. For a row,
   * the parcel's email is still waiting at the expiry.
   */
  static List<Step> reportAfterExpiry(Step step) {
    return Sequences.parse(
        step.pick(List.of("PAY SEND", "ORDER_CASH_ON_DELIVERY:2", "PAY_BY_ROW")).orElseThrow()
            + " SHIP_OR_TRACK ACCEPT_RESTORE WAIT_FOR_EXPIRY"
            + " REPEAT_REPORTS REVISE SHIP_OR_TRACK RUN_SCHEDULED_TASKS RESEND "
            + step.pick(List.of("CORRECT_AND_RESEND REPEAT_LOST_ORDERS", "CORRECT", "ERASE"))
                .orElseThrow()
            + " RETRY_ALL_ROWS READ_TABLE "
            + SEND);
  }

  /** A row corrects the address for the target 1. The backup of the target 2 has the old data. */
  static List<Step> loseCorrectionAfterExpiry(Step step) {
    return Sequences.parse(
        "PAY_BY_ROW ACCEPT_RESTORE WAIT_FOR_EXPIRY:%d REFUND READ_TABLE %s RETRY_ALL_ROWS SHIP_OR_TRACK READ_TABLE %s %s"
            .formatted(
                step.target() == 2 ? 2 : 0,
                step.target() == 1 ? "CORRECT_BY_ROW" : "CORRECT_AND_SEND_FAILED",
                SEND,
                step.target() == 0 ? "LOSE_ORDERS" : "LOSE_SERVER"));
  }

  private static List<Step> withBackup(Step step, String... stages) {
    List<String> steps = new ArrayList<>(List.of(stages));
    steps.add(1 + step.target() % stages.length, "BACK_UP");
    return Sequences.parse(String.join(" ", steps));
  }
}
