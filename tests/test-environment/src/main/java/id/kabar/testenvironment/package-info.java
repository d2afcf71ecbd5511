/** Keeps the shell's settings from tests. JUnit finds it on the class path; no test calls it. */
@NullMarked
package id.kabar.testenvironment;

import org.jspecify.annotations.NullMarked;
