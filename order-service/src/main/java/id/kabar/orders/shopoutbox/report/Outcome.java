package id.kabar.orders.shopoutbox.report;

import java.util.List;

/** The result of applying a report. */
public sealed interface Outcome {

  /**
   * The report is committed, by this call or by an earlier one.
   *
   * @param warnings the fields that were repaired or dropped, a sentence each
   * @param erased whether its order or email was erased
   */
  record Accepted(List<String> warnings, boolean erased) implements Outcome {

    public Accepted(List<String> warnings) {
      this(warnings, false);
    }
  }

  /** The order is unknown or not yet paid. Nothing was recorded. */
  record Early(String reason) implements Outcome {}

  /**
   * The report is recorded as a rejected report.
   *
   * @param error one line of bounded length, without personal data
   * @param dispute whether it is an order or payment whose number belongs to another customer
   * @param erased whether it belongs to an erased order
   */
  record Rejected(String error, boolean dispute, boolean erased) implements Outcome {

    public Rejected(String error) {
      this(error, false, false);
    }
  }
}
