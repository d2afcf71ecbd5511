/** The commands for sending, waiting emails, dead letters and templates. */
@NullMarked
package id.kabar.operatorcli.emails;

import org.jspecify.annotations.NullMarked;
