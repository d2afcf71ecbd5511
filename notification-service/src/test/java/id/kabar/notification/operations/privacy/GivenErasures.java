package id.kabar.notification.operations.privacy;

import id.kabar.notification.orderservice.CorrectedOrderTasks;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.store.GivenStore;
import org.springframework.beans.factory.BeanFactory;

/** Runs the scheduled task for tests in other packages, so that they need not wait for it. */
public final class GivenErasures {

  private GivenErasures() {}

  public static void reapply(BeanFactory service) {
    service.getBean(Erasures.class).reapply();
  }

  /** The scheduled task without a running service. */
  public static Runnable task(GivenStore store, CorrectedOrders orders) {
    var data = new CustomerData(store.jdbc);
    return new Erasures(store.statements, data, orders, store.create(CorrectedOrderTasks.class))
        ::reapply;
  }
}
