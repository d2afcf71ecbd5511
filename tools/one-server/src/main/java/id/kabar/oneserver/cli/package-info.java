/**
 * The entry point of the server commands, and what it shares with the complete command: the help,
 * the version and the guard against the wrong deployment.
 */
@NullMarked
package id.kabar.oneserver.cli;

import org.jspecify.annotations.NullMarked;
