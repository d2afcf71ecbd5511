package id.kabar.support.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DumpFormatTest {

  @Test
  void omitsOnlyTheDefaultOptionsOfASequence() {
    String identity =
        """
        ALTER TABLE public.t ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
            SEQUENCE NAME public.t_id_seq
            START WITH 1
            INCREMENT BY 1
            NO MINVALUE
            NO MAXVALUE
            CACHE 1
        );\
        """;

    assertThat(DumpFormat.readable(identity))
        .isEqualTo("ALTER TABLE t ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;");
    assertThat(DumpFormat.readable(identity.replace("CACHE 1", "CACHE 10"))).contains("CACHE 10");
  }

  @Test
  void wrapsBeforeTheOutermostClauseAndNeverInsideAText() {
    String start = "CREATE INDEX " + "i".repeat(60) + " ON t (a, b)";
    String condition = "WHERE ((a = 1) AND (b = '" + "x, AND ".repeat(8) + "'));";

    assertThat(DumpFormat.readable(start + " " + condition))
        .isEqualTo(start + "\n    " + condition);
  }
}
