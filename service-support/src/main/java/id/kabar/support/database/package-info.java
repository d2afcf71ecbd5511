/** How every service treats PostgreSQL: supported versions, migrations and read-only periods. */
@NullMarked
package id.kabar.support.database;

import org.jspecify.annotations.NullMarked;
