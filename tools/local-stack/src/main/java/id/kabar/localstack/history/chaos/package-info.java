/**
 * Experiments on a new stack while customers buy: {@link
 * id.kabar.localstack.history.chaos.ChaosRun} breaks it at random, from a seed, and {@link
 * id.kabar.localstack.history.chaos.SoakRun} watches what it takes. Then the history judges.
 */
@NullMarked
package id.kabar.localstack.history.chaos;

import org.jspecify.annotations.NullMarked;
