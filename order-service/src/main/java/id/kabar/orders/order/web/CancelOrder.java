package id.kabar.orders.order.web;

import id.kabar.orders.attachment.NewAttachments;
import org.jspecify.annotations.Nullable;

/** The optional body of {@code POST /orders/{id}/cancel}. */
record CancelOrder(@Nullable NewAttachments attachments) {}
