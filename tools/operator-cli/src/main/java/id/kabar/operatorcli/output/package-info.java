/** Prints messages and tables. */
@NullMarked
package id.kabar.operatorcli.output;

import org.jspecify.annotations.NullMarked;
