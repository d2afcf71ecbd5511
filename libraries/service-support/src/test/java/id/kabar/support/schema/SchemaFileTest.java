package id.kabar.support.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What regeneration makes of an edited schema.sql and a new dump. */
class SchemaFileTest {

  private static final String FILE =
      """
      -- The header.

      -- === Sending ===
      -- How an email is sent.

      -- The queue.
      CREATE TABLE inbox (id uuid);

      -- Adds an email.
      create function add(id uuid) returns void;
      """;

  private static final String DUMP =
      """
      \\restrict key
      SET lock_timeout = 0;
      -- Name: add(uuid); Type: FUNCTION
      CREATE FUNCTION public.add(id uuid) RETURNS void;
      CREATE TABLE public.inbox (id uuid);
      """;

  @Test
  void keepsJobsOrderAndComments() {
    SchemaFile schema = regenerate(FILE, DUMP);

    assertThat(schema.text())
        .containsSubsequence(
            "-- === Sending ===",
            "=\n-- How an email is sent.\n\n-- The queue.\nCREATE TABLE inbox",
            "-- Adds an email.\nCREATE FUNCTION add");
    assertThat(schema.omissions()).isEmpty();
    assertThat(regenerate(schema.text(), DUMP)).isEqualTo(schema);
  }

  @Test
  void putsThePartsOfATableBelowItWithTheTriggersLast() {
    String parts =
        """
        CREATE SEQUENCE public.place;
        ALTER SEQUENCE public.place OWNED BY public.inbox.id;
        ALTER TABLE ONLY public.inbox REPLICA IDENTITY FULL;
        CREATE TRIGGER t AFTER INSERT ON public.inbox EXECUTE FUNCTION other();
        CREATE INDEX i ON ONLY public.inbox USING btree (public.add(id));
        COMMENT ON INDEX public.i IS 'Old';
        """;

    assertThat(regenerate(FILE, DUMP + parts).text())
        .contains(
            """
            CREATE TABLE inbox (id uuid);
            CREATE SEQUENCE place;
            ALTER SEQUENCE place OWNED BY inbox.id;
            ALTER TABLE inbox REPLICA IDENTITY FULL;
            CREATE INDEX i ON ONLY inbox (add(id));
            COMMENT ON INDEX i IS 'Old';
            CREATE TRIGGER t AFTER INSERT ON inbox EXECUTE FUNCTION other();

            """);
  }

  @Test
  void putsANewObjectLastAndNamesTheLineThatLacksItsJobAndComment() {
    String dump = "CREATE VIEW public.due AS SELECT 1;\n" + DUMP;
    SchemaFile schema = regenerate(FILE, dump);

    long line = schema.text().lines().count();
    assertThat(schema.text()).contains(Outline.NO_JOB).endsWith("CREATE VIEW due AS SELECT 1;\n");
    assertThat(schema.omissions())
        .containsExactly(
            line + ": The view due has no job. Move it with its comment under one of the headings.",
            line + ": The view due has no comment. Write one directly above this line.");
    assertThat(regenerate(schema.text(), dump)).isEqualTo(schema);
  }

  @Test
  void startsANewObjectWithTheCommentOfItsMigration() {
    SchemaFile schema = regenerate(FILE, DUMP + "CREATE TABLE public.ledger ();");

    assertThat(schema.text()).endsWith("-- The results.\nCREATE TABLE ledger ();\n");
    assertThat(schema.omissions()).singleElement().asString().contains("has no job");
  }

  @Test
  void dropsTheCommentOfADroppedObject() {
    assertThat(regenerate(FILE, "CREATE TABLE public.inbox (id uuid);").text())
        .contains("The queue")
        .doesNotContain("Adds an email");
  }

  @Test
  void functionKeepsItsCommentWithOtherArgumentsButAnOverloadNeedsItsOwn() {
    String longer =
        "CREATE FUNCTION public.add(id uuid, at int[] DEFAULT ARRAY[1, 2]) RETURNS void;";

    assertThat(regenerate(FILE, longer).omissions()).isEmpty();
    assertThat(regenerate(FILE, DUMP + longer).text())
        .containsSubsequence(
            "-- Adds an email.\nCREATE FUNCTION add(id uuid) ", Outline.NO_JOB, "ARRAY");
  }

  @Test
  void requiresATriggerInTheCommentOfItsFunctionAndInTheFirstSection() {
    String dump =
        DUMP + "CREATE TRIGGER fill AFTER INSERT ON public.inbox EXECUTE FUNCTION public.add();";
    String explained =
        FILE.replace("Adds an email", "Trigger on inbox").replace("is sent", "fires fill");

    assertThat(regenerate(FILE, dump).omissions())
        .satisfiesExactly(
            first -> assertThat(first).contains("The table inbox has the trigger fill"),
            second -> assertThat(second).contains("The function add has a trigger on inbox"));
    assertThat(regenerate(explained, dump).omissions()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\n-- Mine\nCREATE INDEX i ON inbox (id);\n",
        "\n-- Mine\n\nCREATE TABLE t ();\n",
        "\n-- === Mine ===\nCREATE TABLE t ();\n",
        "\n-- Mine\n"
      })
  void rejectsACommentThatItWouldLose(String end) {
    assertThatIllegalStateException()
        .isThrownBy(() -> regenerate(FILE + end, DUMP))
        .withMessageContainingAll("Move this one", "Mine");
  }

  private static SchemaFile regenerate(String file, String output) {
    Dump dump = new Dump(output);
    Migrations migrations = new Migrations(List.of("-- The results.\ncreate table ledger ();"));
    return SchemaFile.of(
        Outline.parse(file).of(dump.names(), migrations::commentOf), dump, Map.of());
  }
}
