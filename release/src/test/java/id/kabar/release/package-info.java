/** Tests the release archive: its installation, and backup, upgrade and restore on one server. */
@NullMarked
package id.kabar.release;

import org.jspecify.annotations.NullMarked;
