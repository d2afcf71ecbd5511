/** The commands that start, stop and inspect the local stack, and place test orders. */
@NullMarked
package id.kabar.localstack.command;

import org.jspecify.annotations.NullMarked;
