/** The commands that inject faults and verify the guarantees. */
@NullMarked
package id.kabar.faulttesting.command;

import org.jspecify.annotations.NullMarked;
