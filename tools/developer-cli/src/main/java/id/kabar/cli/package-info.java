/** The entry point of the complete {@code kabar} command. No other module sees all commands. */
@NullMarked
package id.kabar.cli;

import org.jspecify.annotations.NullMarked;
