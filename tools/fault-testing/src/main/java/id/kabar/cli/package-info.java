/**
 * The entry point of the {@code kabar} command, and what concerns the commands of all modules: the
 * help and the guard against real systems. It is here because no other module sees all commands.
 */
@NullMarked
package id.kabar.cli;

import org.jspecify.annotations.NullMarked;
