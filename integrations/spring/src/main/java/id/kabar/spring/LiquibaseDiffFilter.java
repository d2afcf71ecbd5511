package id.kabar.spring;

import liquibase.change.Change;
import liquibase.database.Database;
import liquibase.diff.output.DiffOutputControl;
import liquibase.diff.output.changelog.ChangeGeneratorChain;
import liquibase.diff.output.changelog.core.UnexpectedTableChangeGenerator;
import liquibase.structure.DatabaseObject;
import org.jspecify.annotations.Nullable;

/**
 * Stops Liquibase's diff from dropping {@code kabar_outbox}, which no entity maps. It is public
 * only for Liquibase's service loader.
 */
public final class LiquibaseDiffFilter extends UnexpectedTableChangeGenerator {

  @Override
  public int getPriority(Class<? extends DatabaseObject> type, Database database) {
    int standard = super.getPriority(type, database);
    return standard == PRIORITY_NONE ? standard : PRIORITY_ADDITIONAL;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // two schemas of one database would be equal
  public Change @Nullable [] fixUnexpected(
      DatabaseObject table,
      DiffOutputControl control,
      Database reference,
      Database compared,
      ChangeGeneratorChain chain) {
    // This call also marks the table's columns and indexes as handled.
    Change[] drop = chain.fixUnexpected(table, control, reference, compared);
    boolean dropAll = reference == compared;
    return !dropAll && "kabar_outbox".equalsIgnoreCase(table.getName()) ? EMPTY_CHANGE : drop;
  }
}
