package id.kabar.orders.order.history;

import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.intake.origin.Origin;
import org.jspecify.annotations.Nullable;

/** What accompanies a report to its event, whatever its kind. */
public record Submission(Origin origin, @Nullable NewAttachments files) {

  public static Submission overHttp(@Nullable NewAttachments files) {
    return new Submission(Origin.Http.REQUEST, files);
  }
}
