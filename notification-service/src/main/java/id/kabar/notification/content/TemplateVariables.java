package id.kabar.notification.content;

import java.util.HashMap;
import java.util.Map;

/** The variables of a template: the order, the shop, and what the kind of email adds. */
final class TemplateVariables {

  /** 100 characters, some of which consist of several code points. */
  private static final int MAX_NAME_LENGTH = 400;

  private TemplateVariables() {}

  static Map<String, Object> of(EmailKind kind, EventData event, Branding branding) {
    Map<String, Object> variables = new HashMap<>();
    String orderId = event.id("orderId").toString();
    String number = event.text("orderNumber");
    String name = event.text("customerName");
    variables.put("orderId", orderId);
    variables.put("orderNumber", number);
    variables.put("orderReference", number.isEmpty() ? orderId : number);
    variables.put("customerName", name.length() > MAX_NAME_LENGTH ? "" : name);
    AmountVariables.add(event, variables);
    DataVariables.add(event, variables);
    variables.put("shop", branding.variables());
    variables.put("copy", event.has(EmailKinds.COPY_OF));
    variables.putAll(kind.variables(event));
    return variables;
  }
}
