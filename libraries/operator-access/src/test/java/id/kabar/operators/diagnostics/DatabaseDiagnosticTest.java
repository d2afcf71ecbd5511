package id.kabar.operators.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseDiagnosticTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      15, false, true,  on,    true,  1, OK,      Replication is synchronous
      14, false, true,  on,    true,  1, ERROR,   PostgreSQL 14 is not supported
      19, false, true,  on,    true,  1, OK,      PostgreSQL 19 is supported
      20, false, true,  on,    true,  1, WARNING, has not been tested
      18, true,  true,  on,    false, 0, ERROR,   read-only
      18, false, false, on,    true,  1, ERROR,   fsync is off
      18, false, true,  off,   true,  1, ERROR,   synchronous_commit is off
      18, false, true,  local, true,  1, WARNING, asynchronous
      18, false, true,  on,    false, 1, WARNING, asynchronous
      18, false, true,  on,    true,  0, ERROR,   none is connected
      18, false, true,  on,    false, 0, WARNING, No standby
      """)
  void assessesVersionAndDurability(
      int version,
      boolean readOnly,
      boolean fsync,
      String commit,
      boolean requiresStandby,
      int standbys,
      Severity severity,
      String message) {
    var server =
        new DatabaseDiagnostic.Server(version, readOnly, fsync, commit, requiresStandby, standbys);

    assertThat(DatabaseDiagnostic.assess(server))
        .filteredOn(finding -> finding.message().contains(message))
        .extracting(Finding::severity)
        .containsExactly(severity);
    assertThat(DatabaseDiagnostic.assess(server))
        .allMatch(finding -> finding.needsServers() == finding.message().startsWith("No standby"));
  }

  @ParameterizedTest
  @CsvSource({
    "2.36, 2.41, REINDEX DATABASE CONCURRENTLY orders.*DATABASE orders REFRESH COLLATION VERSION",
    "2.36,     , Dump the database",
    "    , 2.41, Dump the database"
  })
  void warnsOfAChangedCollation(String recorded, String actual, String fix) {
    Finding finding = DatabaseDiagnostic.collation("orders", recorded, actual).orElseThrow();

    assertThat(finding.severity()).isEqualTo(Severity.WARNING);
    assertThat(finding.fix()).containsPattern(fix);
  }

  @ParameterizedTest
  @CsvSource({"2.36, 2.36", ","})
  void unchangedCollationHasNoFinding(String recorded, String actual) {
    assertThat(DatabaseDiagnostic.collation("orders", recorded, actual)).isEmpty();
  }
}
