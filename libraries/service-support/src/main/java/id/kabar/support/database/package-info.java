/** How every service treats PostgreSQL: versions, migrations, poolers and read-only periods. */
@NullMarked
package id.kabar.support.database;

import org.jspecify.annotations.NullMarked;
