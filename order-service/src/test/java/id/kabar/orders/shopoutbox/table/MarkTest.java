package id.kabar.orders.shopoutbox.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.shopoutbox.report.AddressHash;
import id.kabar.orders.shopoutbox.report.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The previous release reads and writes the same numbers in the shop's table. */
class MarkTest {

  private static final byte[] PAYLOAD = "{\"customerEmail\": \"Ani@example.com\"}".getBytes(UTF_8);

  @Test
  void marksKeepTheirStoredNumbers() {
    Row retried = row("correction", -7);
    Row order = row("order", 500);
    var invalid = new Outcome.Rejected("invalid");
    var dispute = new Outcome.Rejected("taken", true, false);

    assertStores(Mark.done(retried, List.of(), 9000), 9000, 1);
    assertStores(Mark.erased(retried, List.of(), 9000), 9000, 0);
    assertStores(Mark.postponed(retried, "early", 9000, 30), 9000, 30);
    assertStores(Mark.failed(retried, "fault"), 0, 0);
    assertStores(Mark.withoutPayload(retried), 0, -7);
    assertStores(Mark.withoutPayload(order), 0, 0);
    assertStores(Mark.rejected(retried, invalid, PAYLOAD, true), 0, -12_033_690);
    assertStores(Mark.rejected(order, invalid, PAYLOAD, true), 0, 0);
    assertStores(Mark.rejected(order, dispute, PAYLOAD, true), 0, -2_147_483_648L);
  }

  @Test
  void storedNumbersNameTheSchedule() {
    assertThat(Schedule.decode(0, 0, -7)).isInstanceOf(Schedule.New.class);
    assertThat(Schedule.decode(-1, 0, 0)).isInstanceOf(Schedule.Recovering.class);
    assertThat(Schedule.decode(9000, 8000, 30)).isEqualTo(new Schedule.Postponed(9000, 8000, 30));
  }

  private static void assertStores(Mark mark, long dueMs, long waitedMs) {
    assertThat(mark.parameters(true).getValue("due")).isEqualTo(dueMs);
    assertThat(mark.parameters(true).getValue("waited")).isEqualTo(waitedMs);
  }

  private static Row row(String type, long waitedMs) {
    return new Row(
        1, 0, type, "A", new Schedule.New(0), AddressHash.decode(waitedMs), null, 0, false, null);
  }
}
