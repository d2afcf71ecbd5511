package id.kabar.orders.privacy.erasure;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

/** What an erasure would do in Kabar's own tables. */
record ErasurePreview(
    @Schema(description = "How many orders it would erase") int orders,
    @Schema(description = "How many requested emails it would erase") int emails,
    @Schema(description = "What only formerly had the address; `formerOnly` decides about these")
        List<Subject> former,
    @Schema(description = Erased.UNFINISHED) List<Subject> unfinished) {}
