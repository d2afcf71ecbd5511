package id.kabar.orders.order.correction;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.origin.RowPosition;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of two corrections wins. A position is written ID@TIME. */
class CorrectionRankTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
    # row, placed at, its history, latest correction, outranked, wins, next position, change row
    #
    # A later row wins, and an earlier one loses.
    5@50, 5@50, new,       3@30, false, true,  5@50, false
    2@20, 2@20, new,       3@30, true,  false,     ,
    # A back-dated row wins by its id. The time stays, so that the replaced row cannot win again.
    5@10, 5@10, new,       3@30, false, true,  5@30, false
    # After a restore of the shop, a row wins by its time, and the ids continue from it.
    1@50, 1@50, new,       3@30, false, true,  1@50, false
    # An edited row wins from an earlier position, whether it had failed or was applied.
    2@20, 2@20, edited,    3@30, true,  true,      , true
    2@20, 2@20, reapplied, 3@30, true,  true,      , true
    # It takes the position of the failed rows that it overtakes, but never an earlier one.
    4@40, 6@60, edited,    3@30, false, true,  6@60, true
    2@20, 6@60, edited,    3@30, true,  true,  6@60, true
    2@20, 6@60, edited,    7@70, true,  true,  7@70, true
    # A recovery adds no change row.
    2@20, 2@20, recovered, 3@30, true,  true,      , false
    """)
  void newestCorrectionWins(
      String key,
      String placed,
      String history,
      String latest,
      boolean outranked,
      boolean wins,
      @Nullable String next,
      @Nullable Boolean changeRow) {
    boolean recovered = history.equals("recovered");
    var row =
        new CorrectionRow(
            RowKey.parse(key), position(placed), recovered, recovered || history.equals("edited"));

    var rank = new CorrectionRank(row, history.equals("reapplied"), outranked);

    assertThat(rank.wins()).isEqualTo(wins);
    if (wins) {
      assertThat(rank.nextPosition(position(latest)))
          .isEqualTo(Optional.ofNullable(next).map(CorrectionRankTest::position));
      assertThat(rank.needsChangeRow()).isEqualTo(changeRow);
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
    # row, its history, another unfinished correction, its history, the row's position
    #
    # A row follows a lower id, also if the clock was set back.
    5@50, new,    3@30, new,    5@50
    5@50, new,    3@90, failed, 5@90
    # It follows a higher id only if it was edited, and the other has failed and was not.
    5@50, edited, 7@70, failed, 7@70
    5@50, edited, 7@70, edited, 5@50
    5@50, edited, 7@70, new,    5@50
    5@50, failed, 7@70, failed, 5@50
    5@50, new,    7@70, failed, 5@50
    """)
  void rowIsPlacedAmongTheUnfinishedCorrections(
      String key, String history, String otherKey, String otherHistory, String expected) {
    var row = new Open(key, history);

    assertThat(CorrectionRank.positionAmong(row, List.of(row, new Open(otherKey, otherHistory))))
        .isEqualTo(position(expected));
  }

  private static RowPosition position(String text) {
    return RowKey.parse(text).position();
  }

  private record Open(RowKey key, boolean isReaddressed, boolean hasFailedAddress)
      implements CorrectionRank.Unfinished {

    Open(String key, String history) {
      this(RowKey.parse(key), history.equals("edited"), history.equals("failed"));
    }
  }
}
