package id.kabar.orders.intake.rejection;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The open reports of emails whose recipient is their only error. */
record WrongRecipients(
    int open,
    @Schema(description = "Their failed rows in the shop's outbox") int rows,
    @Schema(description = "Those that were first rejected in the last hour") int lastHour,
    @Nullable Instant latestAt) {}
