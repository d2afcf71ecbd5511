package id.kabar.orders.shopoutbox.connection;

import id.kabar.operators.diagnostics.Finding;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;

/** Finds what no statement fails on: rows hidden from Kabar or open to everyone, and full scans. */
public record TableAccess(Statements shop) {

  private record Policies(String role, boolean unconditional, boolean usable) {

    String missing() {
      return "create policy kabar on kabar_outbox to " + role + " using (true)";
    }
  }

  void requireVisibleRows() {
    Optional<Policies> hiding = policies().filter(it -> !it.usable());
    if (hiding.isPresent()) {
      throw new Fault.Diagnosed(new Fault(Fault.Kind.ROWS_HIDDEN, hiding.get().missing()));
    }
  }

  public List<Finding> warnings() {
    return Stream.of(
            limitingPolicies(),
            publicGrants(),
            missingNumbering().or(this::missingInsert),
            missingIndex())
        .flatMap(Optional::stream)
        .toList();
  }

  public boolean mayInsert() {
    return missingInsertRights().isEmpty();
  }

  /** PostgreSQL would log a rejected statement. MySQL has no such query that covers roles. */
  private List<String> missingInsertRights() {
    if (shop.dialect() == Dialect.POSTGRESQL) {
      return texts(TableAccessSql.MISSING_INSERT_RIGHTS);
    }
    try {
      shop.sql(TableAccessSql.INSERT_NOTHING).update();
      return List.of();
    } catch (DataAccessException failure) {
      if (Fault.of(failure).kind() != Fault.Kind.ACCESS_DENIED) {
        throw failure;
      }
      return List.of("insert on kabar_outbox");
    }
  }

  /** The definition does not show whether the application assigns the ids, or its inserts fail. */
  private Optional<Finding> missingNumbering() {
    return TableKey.read(shop).numbered()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                "The id of kabar_outbox has no AUTO_INCREMENT or identity, so Kabar inserts no rows, and a restore loses support's corrections and erasures.",
                "If your application or a trigger assigns the ids, do not repair the table: a second counter would make the shop's inserts fail. Otherwise the shop cannot store emails until you repair it. See docs/operations/lost-key.md."));
  }

  private Optional<Finding> missingInsert() {
    String role =
        shop.dialect() == Dialect.POSTGRESQL ? TableAccessSql.ROLE : TableAccessSql.ACCOUNT;
    return missingInsertRights().stream()
        .map(right -> "grant " + right + " to " + texts(role).getFirst())
        .reduce((first, second) -> first + "; " + second)
        .map(
            grants ->
                Finding.warning(
                    "Kabar may not insert into kabar_outbox, so a restore loses support's corrections and erasures.",
                    "As an administrator of the shop's database, run: " + grants));
  }

  private Optional<Finding> missingIndex() {
    return texts(shop.dialect().dueIndexQuery).stream()
        .findFirst()
        .map(
            statement ->
                Finding.warning(
                    "kabar_outbox has no usable index on (status, due_ms, id), normally named kabar_outbox_due, so Kabar may scan the whole table several times a second.",
                    "As the table's owner, run: " + statement));
  }

  private Optional<Policies> policies() {
    return shop.dialect() == Dialect.POSTGRESQL
            && shop.sql(TableAccessSql.ROW_SECURITY_IS_ACTIVE).query(Boolean.class).single()
        ? shop.sql(TableAccessSql.POLICIES).query(Policies.class).optional()
        : Optional.empty();
  }

  private Optional<Finding> limitingPolicies() {
    return policies()
        .filter(it -> !it.unconditional())
        .map(
            it ->
                Finding.warning(
                    "Row-level security may keep Kabar from reading, updating or deleting some rows of kabar_outbox.",
                    "Replace the policies for Kabar's role with: " + it.missing()));
  }

  private Optional<Finding> publicGrants() {
    return Optional.of(String.join(", ", publicRoles()))
        .filter(roles -> !roles.isEmpty())
        .map(
            roles ->
                Finding.warning(
                    "kabar_outbox is granted to %s. Others may be able to read customers' data, or to send emails in the shop's name."
                        .formatted(roles),
                    "Grant it to the roles of the shop and of Kabar only, and revoke the rest, as in: revoke all on kabar_outbox from "
                        + roles));
  }

  /** MySQL has no PUBLIC, and MariaDB shows its grants to every user. */
  private List<String> publicRoles() {
    if (shop.dialect() == Dialect.POSTGRESQL) {
      return texts(TableAccessSql.PUBLIC_ROLES);
    }
    var grant =
        Pattern.compile(
            "^GRANT (?!USAGE ).* ON (\\*|%s)\\.(\\*|kabar_outbox) TO PUBLIC\\b"
                .formatted(Pattern.quote(texts(TableAccessSql.DATABASE).getFirst())));
    return texts(TableAccessSql.GRANTS).stream()
            .map(line -> line.replaceAll("[`\"\\\\]", ""))
            .anyMatch(grant.asPredicate())
        ? List.of("public")
        : List.of();
  }

  private List<String> texts(String query) {
    return shop.sql(query).query((row, _) -> row.getString(1)).list();
  }
}
