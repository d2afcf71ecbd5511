package id.kabar.orders.order;

import id.kabar.orders.api.PlainText;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/** The body of a shipment request. */
record ShipOrder(
    @Schema(
            description = "Identifies the order when the path has no id",
            example = "INV/2026/0042",
            maxLength = 100)
        @PlainText(max = 100)
        @Nullable String orderNumber,
    @Schema(
            description =
                "The shop's id for this shipment, unique within the order; shown in the email",
            example = "PKG-1",
            maxLength = 100)
        @NotNull
        @PlainText(max = 100)
        String reference,
    @Schema(example = "JNE", maxLength = 100) @PlainText(max = 100) @Nullable String carrier,
    @Schema(example = "JP1234567890", maxLength = 100) @PlainText(max = 100)
        @Nullable String trackingNumber,
    @Schema(example = "https://tracking.example/JP1234567890", maxLength = 2000)
        @PlainText(max = 2000)
        @jakarta.validation.constraints.Pattern(
            regexp = "^[Hh][Tt][Tt][Pp][Ss]?://[^\\s/?#\"<>][^\\s\"<>]*$",
            message = "must be an http or https URL without spaces, quotes or angle brackets")
        @Nullable String trackingUrl) {}
