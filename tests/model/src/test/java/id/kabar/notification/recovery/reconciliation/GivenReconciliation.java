package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerVerifier;
import org.springframework.beans.factory.BeanFactory;

/** The periodic tasks of reconciliation, which a test runs one at a time on its own thread. */
public final class GivenReconciliation {

  private final BeanFactory service;

  public GivenReconciliation(BeanFactory service) {
    this.service = service;
  }

  public void start() {
    service.getBean(LedgerCheckpoints.class).enable();
  }

  public void verify() {
    service.getBean(LedgerVerifier.class).verify();
  }

  public void copyCheckpoint() {
    service.getBean(LedgerCheckpoints.class).advanceIfPending();
    service.getBean(LedgerVerifier.class).copyCheckpoint();
  }

  public void reconcile() {
    service.getBean(Reconciler.class).run();
  }
}
