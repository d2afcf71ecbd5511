package id.kabar.support.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatementTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select ';', 'it''s;', E'\\';', \"a;b\", '\\';",
        "select 1 -- it's; a comment\n + /* ; */ 2;",
        "create function f() returns int as $$ begin return $1; end $$;",
        "create function f() returns text as $_$ select '$$;'; $_$;",
        "create function f() returns int begin atomic select case when a then 1 end; select 2; end;",
        "create function f() returns int return case when a then $1 else $2 end;"
      })
  void endsAtItsOwnSemicolon(String statement) {
    assertThat(Statement.split(statement + "\n" + statement + "\n"))
        .extracting(Statement::text)
        .containsExactly(statement, statement, "");
  }

  @Test
  void commentIsTheParagraphDirectlyAboveIt() {
    Statement second =
        Statement.split("select 1; -- Beside\n\n-- Apart\n\n-- A\n-- B\nselect 2;").get(1);

    assertThat(second.comment()).isEqualTo("-- A\n-- B\n");
    assertThat(second.detachedComments()).containsExactly("-- Beside\n", "-- Apart\n");
  }
}
