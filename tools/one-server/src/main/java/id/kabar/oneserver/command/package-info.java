/** The commands that create and maintain a server folder. */
@NullMarked
package id.kabar.oneserver.command;

import org.jspecify.annotations.NullMarked;
