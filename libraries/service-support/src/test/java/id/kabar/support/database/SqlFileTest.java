package id.kabar.support.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SqlFileTest {

  @Test
  void readsFromTheOwnersPackage() {
    assertThat(SqlFile.read(getClass(), "example.sql")).startsWith("select 'é'");
  }

  @Test
  void namesTheMissingFile() {
    assertThatThrownBy(() -> SqlFile.read(getClass(), "missing.sql"))
        .hasMessageContaining("id/kabar/support/database/missing.sql");
  }
}
