/** Turns the samples of one run into one report: Markdown and CSV. Measures nothing. */
@NullMarked
package id.kabar.benchmarks.report;

import org.jspecify.annotations.NullMarked;
