package id.kabar.operatorcli;

import id.kabar.operatorcli.deployment.Context;
import id.kabar.operatorcli.deployment.Doctor;
import id.kabar.operatorcli.deployment.GlobalOptions;
import id.kabar.operatorcli.emails.DeadLetters;
import id.kabar.operatorcli.emails.Email;
import id.kabar.operatorcli.emails.Notifications;
import id.kabar.operatorcli.keys.Key;
import id.kabar.operatorcli.orders.Emails;
import id.kabar.operatorcli.orders.Erase;
import id.kabar.operatorcli.orders.Export;
import id.kabar.operatorcli.orders.Order;
import id.kabar.operatorcli.orders.Reconcile;
import id.kabar.operatorcli.orders.RejectedReports;
import id.kabar.operatorcli.orders.ShopOutbox;
import id.kabar.operatorcli.outbox.Outbox;
import java.util.List;

/** The part of the {@code kabar} command that needs only HTTP. */
public final class OperatorCli {

  /** Their root command implements {@link GlobalOptions}. */
  public static final List<Class<?>> COMMANDS =
      List.of(
          Doctor.class,
          Context.class,
          Key.class,
          DeadLetters.class,
          Notifications.class,
          Email.class,
          Emails.class,
          Order.class,
          Reconcile.class,
          RejectedReports.class,
          ShopOutbox.class,
          Export.class,
          Erase.class,
          Outbox.class);

  private OperatorCli() {}
}
