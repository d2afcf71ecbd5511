package id.kabar.notification.content.variables;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.kinds.Examples;
import id.kabar.notification.content.kinds.FolderKind;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.support.values.TypedLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The variables of a template: the order, the shop, and what the kind of email adds. */
public final class TemplateVariables {

  /** 100 characters, some of which consist of several code points. */
  private static final int MAX_NAME_LENGTH = 400;

  /** The order's variables in a standalone email: each is empty or false. */
  private static final Map<String, Object> NO_ORDER = noOrder();

  private TemplateVariables() {}

  public static Map<String, Object> of(EmailKind kind, EventData event, Map<String, ?> shop) {
    Map<String, Object> variables = event.hasOrder() ? ofOrder(event) : new HashMap<>(NO_ORDER);
    boolean requested = event.isRequested();
    DataVariables.add(event, variables);
    variables.put("kind", kind.name());
    variables.put("key", requested ? event.text("key") : "");
    variables.put("hasOrder", event.hasOrder());
    boolean forOther =
        event.has(DerivedEvents.OTHER_RECIPIENT) && !event.has(DerivedEvents.REDIRECTED);
    variables.put("toCustomer", event.hasOrder() && !(requested && forOther));
    variables.put("shop", shop);
    variables.put("copy", event.lineage().isCopy());
    variables.put("nothingToRefund", false); // any kind may use the sentences that test it
    variables.putAll(requested ? fromData(kind, event) : kind.variables(event));
    return variables;
  }

  private static Map<String, Object> ofOrder(EventData event) {
    Map<String, Object> variables = new HashMap<>();
    String orderId = event.id("orderId").toString();
    String number = event.text("orderNumber");
    String name = event.text("customerName");
    variables.put("orderId", orderId);
    variables.put("orderNumber", number);
    variables.put("orderReference", number.isEmpty() ? orderId : number);
    variables.put(
        "customerName",
        name.length() > MAX_NAME_LENGTH || TypedLinks.occurIn(name)
            ? ""
            : TypedLinks.breakHosts(name));
    AmountVariables.add(event, variables);
    return variables;
  }

  private static Map<String, Object> noOrder() {
    Map<String, Object> variables = ofOrder(new EventData(Examples.minimal(new FolderKind(""))));
    variables.replaceAll(
        (_, value) ->
            switch (value) {
              case Boolean _ -> false;
              case List<?> _ -> List.of();
              default -> "";
            });
    return Map.copyOf(variables);
  }

  /** A requested email supplies the fields of a kind with a class in its data. */
  private static Map<String, Object> fromData(EmailKind kind, EventData event) {
    if (!event.hasOrder() && EmailKinds.isBuiltIn(kind)) {
      throw new UnreadableRecord(
          "the "
              + kind.name()
              + " email needs an order; request it with orderNumber, or use another kind");
    }
    try {
      return kind.variables(event.withFieldsOf(event.raw("details").path("data")));
    } catch (UnreadableRecord e) {
      throw new UnreadableRecord("in the data of the " + kind.name() + " email, " + e.reason());
    }
  }
}
