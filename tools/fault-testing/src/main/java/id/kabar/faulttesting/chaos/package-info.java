/**
 * Experiments on a new stack while customers buy: {@link id.kabar.faulttesting.chaos.ChaosRun}
 * breaks it at random, from a seed, and {@link id.kabar.faulttesting.chaos.SoakRun} watches what it
 * takes. Then the history judges.
 */
@NullMarked
package id.kabar.faulttesting.chaos;

import org.jspecify.annotations.NullMarked;
