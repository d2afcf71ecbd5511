/**
 * End-to-end and crash tests on the processes of the local stack. Each test leaves all processes
 * running, and a history without violations.
 */
@NullMarked
package id.kabar.systemtests;

import org.jspecify.annotations.NullMarked;
