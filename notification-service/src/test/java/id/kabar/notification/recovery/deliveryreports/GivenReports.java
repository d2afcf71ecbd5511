package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.provider.DeliveryReport;
import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.BeanFactory;

/** Adds reports and claims message searches for tests in other packages. */
public final class GivenReports {

  private GivenReports() {}

  public static void add(BeanFactory service, DeliveryReport report) {
    service.getBean(DeliveryReports.class).add(List.of(report));
  }

  public static List<UUID> claimSearches(BeanFactory service) {
    return service.getBean(MessageSearch.class).claim(1_000);
  }
}
