package id.kabar.orders.values.receipt;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.Fields;
import jakarta.persistence.Convert;
import jakarta.persistence.Embeddable;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The parts of an order's total, in the currency's minor unit, and the shop's data for templates.
 *
 * @param roundingAmount the total minus all other parts; null if that is 0
 */
@Embeddable
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Receipt(
    @Convert(converter = JsonColumn.ItemList.class) @ColumnTransformer(write = "cast(? as json)")
        @Nullable List<Item> items,
    @Nullable Long shippingAmount,
    @Nullable Long taxAmount,
    @Nullable Boolean taxIncluded,
    @Nullable Long discountAmount,
    @Convert(converter = JsonColumn.AdjustmentList.class)
        @ColumnTransformer(write = "cast(? as json)")
        @Nullable List<Adjustment> adjustments,
    @Nullable Long roundingAmount,
    @Convert(converter = DataColumn.class) @ColumnTransformer(write = "cast(? as json)")
        @Nullable JsonNode data) {

  public static final long MAX_AMOUNT = Limits.MAX_AMOUNT;

  /** The limit of a request; a body of the default maximum size holds few more. */
  public static final int MAX_ITEMS = 10_000;

  public static final int MAX_ADJUSTMENTS = 100;

  public static final Receipt EMPTY = new Receipt(null, null, null, null, null, null, null, null);

  /** The size of items, adjustments and data as JSON. */
  public int bytes() {
    return JsonColumn.bytesOf(items) + bytesBesideItems();
  }

  private int bytesBesideItems() {
    return JsonColumn.bytesOf(adjustments) + JsonColumn.bytesOf(data);
  }

  /** Whether every item has a whole quantity and a price that is not negative. */
  public boolean hasOnlyPlainItems() {
    return items == null || items.stream().allMatch(Item::isPlain);
  }

  /**
   * Repairs reported parts and checks them against the total. Infers {@code taxIncluded} if it is
   * missing, and records the rounding difference. The result is valid if no error was recorded.
   */
  public Receipt addingUpTo(long total, String currency, Fields fields) {
    Receipt repaired = withItems(Items.repaired(items, fields));
    if (!fields.areValid("items")) {
      return this;
    }
    var sum =
        new Sum(
            new Sum.Parts(
                repaired.items,
                shippingAmount,
                taxAmount,
                taxIncluded,
                discountAmount,
                adjustments),
            Items.sum(repaired.items),
            total,
            new Rounding(currency, requireNonNullElse(items, List.of())));
    sum.check(fields);
    return new Receipt(
            repaired.items,
            shippingAmount,
            taxAmount,
            taxAmount == null ? null : sum.taxIncluded(),
            discountAmount,
            adjustments,
            sum.roundingAmount(),
            data)
        .shortened(fields);
  }

  public Receipt onlyData() {
    return EMPTY.withData(data);
  }

  /** Keeps each field of the earlier data that this receipt's data lacks. */
  public Receipt withDataFrom(Receipt earlier) {
    if (data == null || earlier.data == null) {
      return this;
    }
    return withData(earlier.data.asObject().deepCopy().setAll(data.asObject()));
  }

  /**
   * Takes what a later request for the same total supplies. Items and charges are replaced
   * together, so that they still add up.
   */
  public Receipt updatedBy(Receipt later) {
    boolean hasCharges =
        Stream.of(later.shippingAmount, later.taxAmount, later.discountAmount, later.adjustments)
            .anyMatch(Objects::nonNull);
    Receipt parts = later.items != null || (items == null && hasCharges) ? later : this;
    return parts.withData(later.data == null ? data : later.data).shortened(new Fields());
  }

  private Receipt shortened(Fields fields) {
    return withItems(Items.shortened(items, bytesBesideItems(), fields));
  }

  private Receipt withItems(@Nullable List<Item> other) {
    return new Receipt(
        other,
        shippingAmount,
        taxAmount,
        taxIncluded,
        discountAmount,
        adjustments,
        roundingAmount,
        data);
  }

  private Receipt withData(@Nullable JsonNode other) {
    return new Receipt(
        items,
        shippingAmount,
        taxAmount,
        taxIncluded,
        discountAmount,
        adjustments,
        roundingAmount,
        other);
  }

  @Override
  public String toString() {
    return "(a receipt)";
  }
}
