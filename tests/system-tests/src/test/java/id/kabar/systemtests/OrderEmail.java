package id.kabar.systemtests;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The facts of an email in US English, in a form that compares a shop's tables with the provider's
 * inbox. A fact that the email does not have is empty.
 */
record OrderEmail(
    Kind kind, String to, String name, String orderNumber, String reference, String amount) {

  enum Kind {
    RECEIPT,
    REFUND,
    SHIPMENT,
    OTHER
  }

  /** The total is in major units, such as 12.50 for dollars. */
  static OrderEmail receipt(
      String to, String name, String orderNumber, String currency, BigDecimal total) {
    return new OrderEmail(Kind.RECEIPT, to, name, orderNumber, "", amount(currency, total));
  }

  /** The amount is in major units. */
  static OrderEmail refund(
      String to,
      String name,
      String orderNumber,
      String reference,
      String currency,
      BigDecimal amount) {
    return new OrderEmail(Kind.REFUND, to, name, orderNumber, reference, amount(currency, amount));
  }

  static OrderEmail shipment(String to, String name, String orderNumber, String reference) {
    return new OrderEmail(Kind.SHIPMENT, to, name, orderNumber, reference, "");
  }

  /** Reads a message of the provider's inbox. */
  static OrderEmail of(JsonNode message) {
    String text = message.required("text").asString();
    return new OrderEmail(
        kind(text),
        message.required("to").asString().replaceFirst(".*<(.*)>", "$1"),
        line("Dear (.*),", text),
        line("Order: (.*)", text),
        line("Reference: (.*)", text),
        printedAmount(text));
  }

  private static Kind kind(String text) {
    if (text.contains("Here is your receipt")) {
      return Kind.RECEIPT;
    }
    if (text.contains("We have refunded")) {
      return Kind.REFUND;
    }
    return text.contains("We have shipped a package") ? Kind.SHIPMENT : Kind.OTHER;
  }

  private static String line(String pattern, String text) {
    Matcher line = Pattern.compile("(?m)^" + pattern + "$").matcher(text);
    return line.find() ? line.group(1) : "";
  }

  private static String printedAmount(String text) {
    Matcher printed =
        Pattern.compile("(?m)^(?:Total|This refund): ([^\\d\\s]+) ?([\\d,.]+)").matcher(text);
    return printed.find()
        ? withSymbol(printed.group(1), new BigDecimal(printed.group(2).replace(",", "")))
        : "";
  }

  private static String amount(String currency, BigDecimal amount) {
    return withSymbol(Currency.getInstance(currency).getSymbol(Locale.US), amount);
  }

  private static String withSymbol(String symbol, BigDecimal amount) {
    return symbol + " " + amount.stripTrailingZeros().toPlainString();
  }
}
