/** The commands for the outbox and its relays. */
@NullMarked
package id.kabar.operatorcli.outbox;

import org.jspecify.annotations.NullMarked;
