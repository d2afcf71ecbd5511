package id.kabar.notification.orderservice.attachment;

import id.kabar.notification.provider.Attachment;
import java.util.List;

/** The result of requesting an email's files. A detail names cause and fix, and no file name. */
public sealed interface Download {

  /** All files, verified, in the order of the request. */
  record Complete(List<Attachment> files) implements Download {}

  /** An email is never sent without its files. */
  sealed interface Incomplete extends Download {}

  /** The files were erased with their customer. */
  record CustomerErased() implements Incomplete {}

  /** A later request may succeed. */
  record Unavailable(String detail) implements Incomplete {}

  /** order-service has no files for the event, so the shop must repeat its request. */
  record Lost(String detail) implements Incomplete {}

  /** The shop or an operator must act first. */
  record Impossible(String detail) implements Incomplete {}
}
