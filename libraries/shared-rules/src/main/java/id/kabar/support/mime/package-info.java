/**
 * Reads a finished email, and edits its headers without changing its other bytes. A service that
 * uses this package provides Jakarta Mail.
 */
@NullMarked
package id.kabar.support.mime;

import org.jspecify.annotations.NullMarked;
